package io.ottla.server.security;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.Listener;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.certificates.NodeCertificate;
import io.ottla.server.options.NodeOptions;
import io.ottla.web.health.Health;
import io.ottla.web.health.HealthCheck;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The ports that other machines can use without authentication. It checks the bound listeners, because a security setting
 * that no listener uses protects nothing.
 *
 * @param warnings one line for each such port
 * @param accepted whether the operator has accepted the risk
 */
public record Exposure(List<String> warnings, boolean accepted) {
    private static final String ACCEPTED = "ottla.insecure.accepted";
    private static final String ADVICE = """

            1. Require users (docs/security.md). Add one, then restart with these settings:
                 ottla user add admin
                 listeners=SASL_PLAINTEXT://:9092
                 sasl.enabled.mechanisms=SCRAM-SHA-512
               With several nodes, follow the steps in docs/security/nodes.md instead.
            2. Require certificates between nodes (docs/security/nodes.md):
                 ottla cluster certificates HOST1 HOST2 HOST3
                 ottla.cluster.certificates=ottla-certificates/HOST1
            3. Or accept the risk on a trusted network:
                 ottla.insecure.accepted=true
            """;

    public static Exposure of(NodeOptions options, BrokerSettings settings) {
        List<String> warnings = new ArrayList<>();
        for (Listener listener : settings.listeners()) {
            HostAndPort address =
                    new HostAndPort(listener.host().isEmpty() ? "0.0.0.0" : listener.host(), listener.port());
            if (!address.isLoopback() && !authenticates(listener, settings)) {
                warnings.add(warning("Kafka", address));
            }
        }
        if (!options.http().isLoopback() && !HttpAccess.authenticates(settings)) {
            warnings.add(warning("HTTP", options.http()));
        }
        if (!options.akka().isLoopback() && NodeCertificate.folder(settings).isEmpty()) {
            warnings.add(warning("Akka", options.akka()));
        }
        return new Exposure(List.copyOf(warnings), settings.getBoolean(ACCEPTED));
    }

    private static String warning(String port, HostAndPort address) {
        return "the " + port + " port listens on " + address + " without authentication";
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

    private boolean isQuiet() {
        return accepted || warnings.isEmpty();
    }

    /** The message for the log at start. The box has no sides, so that its lines can be pasted. */
    public Optional<String> box() {
        if (isQuiet()) {
            return Optional.empty();
        }
        String rule = "+" + "=".repeat(86) + "+";
        String text = "Everyone who can reach these ports can read, change and delete all data:\n- "
                + String.join("\n- ", warnings) + "\n" + ADVICE;
        return Optional.of("THIS NODE IS NOT SECURED\n" + rule + "\n" + text.indent(2) + rule);
    }

    /** A warning in {@code /health/ready}, which leaves the node ready. */
    public Optional<HealthCheck> health() {
        return isQuiet() ? Optional.empty() : Optional.of(new SecurityWarning());
    }

    /** The number of open ports, also if they are accepted. */
    public MultiCollector metric() {
        return () -> MetricSnapshots.of(GaugeSnapshot.builder()
                .name("ottla_insecure_ports")
                .help("Ports that other machines can use without authentication")
                .dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
                        .labels(Labels.of("accepted", Boolean.toString(accepted)))
                        .value(warnings.size())
                        .build())
                .build());
    }

    private record SecurityWarning() implements HealthCheck {
        @Override
        public String name() {
            return "security";
        }

        @Override
        public Health check() {
            return new Health.Warning(
                    "ports are open without authentication: see the log at start, or set " + ACCEPTED + "=true");
        }
    }
}
