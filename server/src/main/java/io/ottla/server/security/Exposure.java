package io.ottla.server.security;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.Listener;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.certificates.NodeCertificate;
import io.ottla.server.options.NodeOptions;
import io.ottla.server.options.SecureDefaults;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * Decides whether a node may open its ports (safety rule S3). It goes by the listeners that are bound, because a security setting that no
 * listener uses protects nothing.
 */
public record Exposure(NodeOptions options, BrokerSettings settings) {
    private static final String INSECURE = "--insecure (" + SecureDefaults.INSECURE + "=true)";
    private static final String WAYS_ON = ". Create a key with 'ottla cluster key FILE', and start every node with"
            + " --secure FILE. Or, on a trusted network, add " + INSECURE;

    /**
     * Why the node must not start; empty if it may.
     *
     * @param hasPeers whether its options or its folder name other nodes
     */
    public Optional<String> refusal(boolean hasPeers) {
        if (isAccepted()) {
            return Optional.empty();
        }
        // A listener that the settings name is the operator's word for that listener.
        List<String> open = options.settings().containsKey("listeners") ? new ArrayList<>() : openListeners();
        open.addAll(otherOpenPorts());
        if (!open.isEmpty()) {
            return Optional.of(String.join(" and ", open) + " would serve other machines without a login" + WAYS_ON);
        }
        if (hasPeers && closesClusterPort()) {
            return Optional.of("this node has logins and belongs to other nodes, but anybody could join them at the"
                    + " cluster port " + options.akka() + ", and change passwords" + WAYS_ON);
        }
        return settings.listeners().stream()
                .filter(listener -> settings.findString(SecureDefaults.KEY_FILE).isPresent())
                .filter(listener ->
                        listener.protocol() == SecurityProtocol.SASL_PLAINTEXT || !authenticates(listener, settings))
                .findFirst()
                .map(listener -> "--secure gives every port TLS and a login, but the listener " + listener.name()
                        + " is " + listener.protocol() + ": make it SASL_SSL, or keep it with " + INSECURE);
    }

    /** Whether the node lets no other node in. It has logins, and no certificate by which nodes could prove themselves. */
    public boolean closesClusterPort() {
        return !isAccepted() && NodeCertificate.folder(settings).isEmpty() && HttpAccess.authenticates(settings);
    }

    /** The ports that other machines can use without a login. */
    public List<String> openPorts() {
        List<String> open = openListeners();
        open.addAll(otherOpenPorts());
        return open;
    }

    private List<String> openListeners() {
        List<String> open = new ArrayList<>();
        for (Listener listener : settings.listeners()) {
            HostAndPort address =
                    new HostAndPort(listener.host().isEmpty() ? "0.0.0.0" : listener.host(), listener.port());
            if (!address.isLoopback() && !authenticates(listener, settings)) {
                open.add("the Kafka port " + address);
            }
        }
        return open;
    }

    private List<String> otherOpenPorts() {
        List<String> open = new ArrayList<>();
        if (!options.http().isLoopback() && !HttpAccess.authenticates(settings)) {
            open.add("the HTTP port " + options.http());
        }
        if (!options.akka().isLoopback() && NodeCertificate.folder(settings).isEmpty() && !closesClusterPort()) {
            open.add("the cluster port " + options.akka());
        }
        return open;
    }

    private boolean isAccepted() {
        return settings.getBoolean(SecureDefaults.INSECURE);
    }

    /** Whether a Kafka listener needs a login. The HTTP port then needs one too. */
    static boolean anyListenerAuthenticates(BrokerSettings settings) {
        return settings.listeners().stream().anyMatch(listener -> authenticates(listener, settings));
    }

    private static boolean authenticates(Listener listener, BrokerSettings settings) {
        return switch (listener.protocol()) {
            case PLAINTEXT -> false;
            case SASL_PLAINTEXT, SASL_SSL -> true;
            case SSL ->
                "required"
                        .equalsIgnoreCase(settings.forListener(listener.name()).getString("ssl.client.auth"));
        };
    }

    /** The number of open ports. */
    public MultiCollector metric() {
        GaugeSnapshot ports = GaugeSnapshot.builder()
                .name("ottla_insecure_ports")
                .help("Ports that other machines can use without authentication")
                .dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
                        .labels(Labels.of("accepted", Boolean.toString(isAccepted())))
                        .value(openPorts().size())
                        .build())
                .build();
        return () -> MetricSnapshots.of(ports);
    }
}
