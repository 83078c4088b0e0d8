package io.ottla.actors.access;

import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.Endpoints;
import java.net.InetAddress;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * The identity of the client that sent a request.
 *
 * @param principal the authenticated principal, {@link KafkaPrincipal#ANONYMOUS} without authentication; it is marked
 *     as token-authenticated after a login with a delegation token
 * @param address the client's IP address
 * @param listener the name of the listener that accepted the connection
 * @param protocol that listener's security protocol
 * @param groups the names of the groups that its token lists; absent if they are unknown, so that it may be in any group
 */
public record Caller(
        KafkaPrincipal principal,
        InetAddress address,
        String listener,
        SecurityProtocol protocol,
        Optional<Set<String>> groups) {
    /** What comes before a group's name in the principal of an ACL. */
    public static final String GROUP_PREFIX = "Group:";

    /** The principal type of the cluster's nodes. Only the internal listener yields it. */
    public static final String NODE_TYPE = "Node";

    /** The principal with which Connect's workers keep source offsets if they have no login. Only a ticket yields it. */
    public static final KafkaPrincipal CONNECT_WORKER = new KafkaPrincipal("Connect", "offsets");

    /** A client in no group. */
    public Caller(KafkaPrincipal principal, InetAddress address, String listener, SecurityProtocol protocol) {
        this(principal, address, listener, protocol, Optional.of(Set.of()));
    }

    /** An ordinary client of a plaintext listener. */
    public Caller(KafkaPrincipal principal, InetAddress address, String listener) {
        this(principal, address, listener, SecurityProtocol.PLAINTEXT);
    }

    /** A copy of this caller whose groups are unknown. */
    Caller inUnknownGroups() {
        return new Caller(principal, address, listener, protocol, Optional.empty());
    }

    /** Whether the client has proved that it is a node of this cluster. */
    public boolean node() {
        return principal.getPrincipalType().equals(NODE_TYPE);
    }

    /**
     * Whether a broker has an address for this client. The first listener of an open broker stands in for a missing
     * plaintext one. Any other substitute could speak another protocol, and clients do not retry a failed handshake.
     */
    public boolean canReach(BrokerImage broker) {
        Optional<Endpoints> endpoints = broker.endpoints();
        return (endpoints.isPresent() && endpoints.get().byListener().containsKey(listener))
                || (protocol == SecurityProtocol.PLAINTEXT
                        && endpoints.flatMap(Endpoints::internal).isEmpty());
    }
}
