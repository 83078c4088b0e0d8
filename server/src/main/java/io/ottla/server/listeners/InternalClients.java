package io.ottla.server.listeners;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.Endpoints;
import io.ottla.keys.Identity;
import io.ottla.limits.logging.AuditLog;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.outbound.connection.ClusterEngines;
import io.ottla.protocol.outbound.connection.ClusterTls;
import io.ottla.protocol.outbound.connection.IncarnationKey;
import io.ottla.protocol.outbound.connection.Tickets;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.certificates.NodeCertificate;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** Tells the Kafka clients of the node's parts, and of their worker processes, how to reach the cluster. Thread-safe. */
public final class InternalClients {
    private final Broker broker;
    private final Optional<HostAndPort> internal;
    private final HostAndPort bootstrap;
    private final String listener;
    private final Optional<IncarnationKey> key;

    /**
     * Chooses the listener. The plaintext one is used as long as it suffices, because a client needs its listener on every
     * node, and during a migration only some nodes have the internal one.
     */
    public InternalClients(
            Broker broker,
            AdvertisedAddresses advertised,
            Optional<HostAndPort> internalListener,
            Optional<IncarnationKey> key) {
        this.key = key;
        BrokerSettings settings = broker.settings().get();
        this.broker = broker;
        this.internal = internalListener.filter(
                address -> InternalListener.checksRights(settings) || !isPlaintext(settings, advertised));
        this.bootstrap = internal.orElse(advertised.interBroker());
        this.listener = advertised.byListener().entrySet().stream()
                .filter(entry -> entry.getValue().equals(bootstrap))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(Endpoints.INTERNAL);
    }

    /** Whether a broker has the listener that these clients use. One without security is taken to have a plaintext listener. */
    public boolean canReach(BrokerImage peer) {
        boolean secured = peer.endpoints().flatMap(Endpoints::internal).isPresent();
        return needsTickets()
                ? secured
                : !secured || peer.endpoints().orElseThrow().byListener().containsKey(listener);
    }

    private static boolean isPlaintext(BrokerSettings settings, AdvertisedAddresses advertised) {
        return settings.listeners().stream()
                .anyMatch(listener -> listener.protocol() == SecurityProtocol.PLAINTEXT
                        && advertised
                                .interBroker()
                                .equals(advertised.byListener().get(listener.name())));
    }

    public HostAndPort bootstrap() {
        return bootstrap;
    }

    /** Whether clients log in. If so, their settings are available only after the broker has registered. */
    public boolean needsTickets() {
        return internal.isPresent();
    }

    /** The end of the id of a client that works for this user. It is empty for an anonymous one. */
    public String voucher(KafkaPrincipal user) {
        if (user.equals(KafkaPrincipal.ANONYMOUS)) {
            return "";
        }
        // A client id has at most 32 KiB, and the audit log shows no more than this.
        String name = user.getName().substring(0, Math.min(user.getName().length(), AuditLog.MAX_NAME_CHARS));
        return Tickets.vouch(
                        broker.metadata().image(),
                        broker.nodeId(),
                        key,
                        new KafkaPrincipal(user.getPrincipalType(), name))
                .map(RequestContext.VOUCHER_MARK::concat)
                .orElse("");
    }

    /** The security settings of a client that acts as this node. */
    public Map<String, String> asNode() {
        return as(Tickets.node(broker.nodeId()), Identity.NO_GROUPS);
    }

    /** The security settings of a client with the rights of a principal and its groups; empty on a plaintext listener. */
    public Map<String, String> as(KafkaPrincipal principal, Optional<Set<String>> groups) {
        if (!needsTickets()) {
            return Map.of();
        }
        String ticket = Tickets.issue(broker.metadata().image(), broker.nodeId(), key, principal, groups)
                .orElseThrow(() -> new IllegalStateException("node " + broker.nodeId() + " is not registered"));
        Optional<Path> certificates = NodeCertificate.folder(broker.settings().get());
        Map<String, String> settings = new HashMap<>();
        settings.put("security.protocol", certificates.isPresent() ? "SASL_SSL" : "SASL_PLAINTEXT");
        settings.put("sasl.mechanism", "PLAIN");
        settings.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"" + Tickets.USER
                        + "\" password=\"" + ticket + "\";");
        certificates.ifPresent(folder -> {
            settings.put("ssl.engine.factory.class", ClusterEngines.class.getName());
            settings.put("ssl.keystore.type", "PEM");
            settings.put(
                    "ssl.keystore.location",
                    folder.resolve(ClusterTls.NODE_FILE).toString());
            settings.put("ssl.truststore.type", "PEM");
            settings.put(
                    "ssl.truststore.location",
                    folder.resolve(ClusterTls.CA_FILE).toString());
            // The cluster's CA signs nodes only, so a host name would prove nothing more.
            settings.put("ssl.endpoint.identification.algorithm", "");
        });
        return Map.copyOf(settings);
    }
}
