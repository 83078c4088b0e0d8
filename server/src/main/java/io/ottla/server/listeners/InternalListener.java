package io.ottla.server.listeners;

import io.ottla.actors.access.Authorizers;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.Endpoints;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.protocol.net.Listener;
import io.ottla.protocol.net.PortSecurity;
import io.ottla.protocol.outbound.connection.ClusterTls;
import io.ottla.protocol.outbound.connection.Tickets;
import io.ottla.protocol.sasl.Login;
import io.ottla.protocol.sasl.LoginFailure;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.certificates.NodeCertificate;
import io.ottla.server.options.NodeOptions;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * The Kafka listener for replicas, coordinators and the parts of the nodes, which log in with {@link Tickets}. It listens on
 * the host of the cluster port. A node without security settings does not have it.
 */
public final class InternalListener {
    public static final String PORT = "ottla.internal.port";

    private InternalListener() {}

    /** Where it listens, if the node has it. */
    public static Optional<Listener> of(NodeOptions options, BrokerSettings settings) {
        boolean wanted = checksRights(settings)
                || settings.given().containsKey(PORT)
                || settings.listeners().stream()
                        .anyMatch(listener -> listener.protocol() != SecurityProtocol.PLAINTEXT);
        return wanted
                ? Optional.of(new Listener(
                        Endpoints.INTERNAL, options.akka().nodeAddress().host(), settings.getInt(PORT)))
                : Optional.empty();
    }

    /** Whether an anonymous client may be refused something that a node needs. */
    public static boolean checksRights(BrokerSettings settings) {
        return NodeCertificate.folder(settings).isPresent() || Authorizers.enforcesAcls(settings);
    }

    /** Where nodes reach it, given the bound addresses of all listeners. It is bound last. */
    public static Optional<HostAndPort> address(
            NodeOptions options, BrokerSettings settings, List<InetSocketAddress> bound) {
        return of(options, settings).map(listener -> {
            HostAndPort cluster = options.akka().isLoopback() ? options.akka() : options.reachedAt();
            return new HostAndPort(
                    cluster.nodeAddress().host(), bound.get(bound.size() - 1).getPort());
        });
    }

    /** Requires a ticket, and with cluster certificates also a node's certificate. */
    public static void secure(PortSecurity security, Optional<ClusterTls> tls, MetadataCache metadata) {
        security.addInternal(
                Endpoints.INTERNAL,
                () -> tls.map(ClusterTls::listenerTls),
                (user, ticket, peer) -> login(Tickets.verify(metadata.image(), ticket)));
    }

    private static Login login(Tickets.Verdict verdict) throws LoginFailure {
        if (verdict instanceof Tickets.Verdict.Valid valid) {
            return Login.of(valid.principal()).inGroups(valid.groups());
        }
        throw verdict instanceof Tickets.Verdict.TooEarly
                ? LoginFailure.undecided("the registration of the ticket's node has not arrived here yet")
                : new LoginFailure("the ticket is invalid, or its node has restarted");
    }
}
