package io.ottla.protocol.outbound;

import io.ottla.actors.config.NodeThreads;
import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.actors.partition.LeaderFeed;
import io.ottla.actors.partition.LeaderFeeds;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.relay.Relay;
import io.ottla.protocol.memory.DirectMemory;
import io.ottla.protocol.outbound.connection.FrameBuffers;
import io.ottla.protocol.outbound.connection.Sockets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;

/** The streams of fetches to other nodes over TCP; each ends with the actor system. Any thread. */
final class TcpLeaderFeeds implements LeaderFeeds {
    private final OutboundContext context;
    private final Sockets sockets;
    private final Throttle throttle;
    private final FrameBuffers buffers;
    private final Supplier<Optional<Relay>> relay;

    /** Bounded by the brokers there have been. */
    private final ConcurrentMap<Integer, List<LeaderStream>> streams = new ConcurrentHashMap<>();

    /** The feeds of a node; they connect when something is to be followed. */
    TcpLeaderFeeds(OutboundContext context, Sockets sockets, Supplier<Optional<Relay>> relay) {
        this.relay = relay;
        this.sockets = sockets;
        this.context = context;
        this.buffers =
                new FrameBuffers(DirectMemory.ofThisProcess().leadersAnswers(), Sockets.allocator(context.system()));
        this.throttle = new FollowerThrottle(context);
    }

    @Override
    public LeaderFeed open(int leader, int leaderEpoch, PartitionHandle follower) {
        List<LeaderStream> toLeader = streams.computeIfAbsent(leader, this::streamsTo);
        return toLeader.get(numberOf(follower.id(), toLeader.size())).open(leaderEpoch, follower);
    }

    /** Their count lasts for the process: a leader ignores a partition's fetches from a session that is older than its last one. */
    private List<LeaderStream> streamsTo(int leader) {
        int count = NodeThreads.of(context.settings().get()).leaderStreams();
        return IntStream.range(0, count)
                .mapToObj(number -> new LeaderStream(
                        context, sockets, new LeaderStream.Among(leader, number, count), throttle, buffers, relay))
                .toList();
    }

    /** A node leads every n-th partition of a topic, so the partition's number is scrambled. The golden ratio keeps that even. */
    static int numberOf(TopicIdPartition partition, int count) {
        int scrambled = (partition.topicId().hashCode() + partition.partition()) * 0x9E3779B9;
        return (int) ((Integer.toUnsignedLong(scrambled) * count) >>> Integer.SIZE);
    }

    @Override
    public Map<Integer, Long> silentLeaders() {
        Map<Integer, Long> silent = new HashMap<>();
        streams.forEach((leader, toLeader) -> toLeader.forEach(
                stream -> stream.silentSinceMs().ifPresent(sinceMs -> silent.merge(leader, sinceMs, Math::min))));
        return silent;
    }
}
