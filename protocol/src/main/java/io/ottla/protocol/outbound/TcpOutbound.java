package io.ottla.protocol.outbound;

import io.ottla.actors.node.extension.CoordinationContext;
import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.actors.node.extension.OutboundStreams;
import io.ottla.actors.relay.Relay;
import io.ottla.coordinators.NodeCoordinators;
import io.ottla.protocol.mirror.SourceLinks;
import io.ottla.protocol.outbound.connection.Sockets;
import java.util.Optional;
import java.util.function.Supplier;

/** A node's streams to other nodes, over TCP connections to their Kafka ports. */
public final class TcpOutbound {
    private TcpOutbound() {}

    /** The streams of a node; they connect when they are needed. */
    public static OutboundStreams create(OutboundContext context, Sockets sockets, Supplier<Optional<Relay>> relay) {
        return new OutboundStreams(
                new TcpLeaderFeeds(context, sockets, relay),
                new SourceLinks(context, link -> new TcpSourceNetwork(context, link)),
                new TcpOtherReplicas(new NodeRequests(context, sockets)));
    }

    /** The coordinators of a node, with their own connections to other nodes. */
    public static NodeCoordinators coordinators(CoordinationContext context, Sockets sockets) {
        return NodeCoordinators.create(
                context,
                new TcpTransactions(new NodeRequests(context.node(), sockets)),
                new TcpShares(
                        new NodeRequests(context.node(), sockets), new RemoteHighWatermarks(context.node(), sockets)));
    }
}
