package io.ottla.protocol.outbound;

import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.actors.partition.LeaderFeed;
import io.ottla.actors.partition.LeaderFeeds;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.protocol.memory.DirectMemory;
import io.ottla.protocol.outbound.connection.FrameBuffers;
import io.ottla.protocol.outbound.connection.Sockets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/** The streams of fetches to other nodes over TCP; each ends with the actor system. Any thread. */
final class TcpLeaderFeeds implements LeaderFeeds {
    private final OutboundContext context;
    private final Sockets sockets;
    private final Throttle throttle;
    private final FrameBuffers buffers;

    /** Bounded by the brokers there have been. */
    private final ConcurrentMap<Integer, LeaderStream> streams = new ConcurrentHashMap<>();

    /** The feeds of a node; they connect when something is to be followed. */
    TcpLeaderFeeds(OutboundContext context, Sockets sockets) {
        this.sockets = sockets;
        this.context = context;
        this.buffers =
                new FrameBuffers(DirectMemory.ofThisProcess().leadersAnswers(), Sockets.allocator(context.system()));
        this.throttle = new FollowerThrottle(context);
    }

    @Override
    public LeaderFeed open(int leader, int leaderEpoch, PartitionHandle follower) {
        return streams.computeIfAbsent(leader, node -> new LeaderStream(context, sockets, node, throttle, buffers))
                .open(leaderEpoch, follower);
    }

    @Override
    public Map<Integer, Long> silentLeaders() {
        Map<Integer, Long> silent = new HashMap<>();
        streams.forEach((leader, stream) -> stream.silentSinceMs().ifPresent(sinceMs -> silent.put(leader, sinceMs)));
        return silent;
    }
}
