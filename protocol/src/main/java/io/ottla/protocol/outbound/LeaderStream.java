package io.ottla.protocol.outbound;

import akka.actor.CoordinatedShutdown;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.actors.partition.LeaderFeed;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.state.FetchTrouble;
import io.ottla.actors.relay.Relay;
import io.ottla.actors.reply.WakeUps;
import io.ottla.limits.retry.Backoff;
import io.ottla.protocol.fetch.Follower;
import io.ottla.protocol.fetch.StreamNames;
import io.ottla.protocol.outbound.connection.Carrier;
import io.ottla.protocol.outbound.connection.Delivery;
import io.ottla.protocol.outbound.connection.FrameBuffers;
import io.ottla.protocol.outbound.connection.MisdirectedException;
import io.ottla.protocol.outbound.connection.NodeConnections;
import io.ottla.protocol.outbound.connection.ResponseReader;
import io.ottla.protocol.outbound.connection.Sockets;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * A stream of fetches from this node to one other. Connects when something there is to be followed, again after a pause when the
 * connection breaks, and lets go of it when nothing is left to follow.
 *
 * <p>The plan belongs to the connection of the moment, and goes from one to the next.
 */
final class LeaderStream extends NodeStream {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderStream.class);
    private static final long MEMORY_WARNING_MS = 30_000;
    private static final Backoff BACKOFF = new Backoff(50, 1_000);

    private final Carrier<Delivery> carrier;
    private final Among among;
    private final FetchPlan plan;
    private final StoreLoads loads;
    private final FrameBuffers buffers;
    private final Queue<FollowedPartition> wishes = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean called = new AtomicBoolean();
    private volatile @Nullable FetchTrouble trouble;
    private volatile OptionalLong silentSinceMs = OptionalLong.empty();
    private long pauseMs;
    private long heardMs = Long.MIN_VALUE;
    private long warnOfMemoryAtMs = Long.MAX_VALUE;

    LeaderStream(
            OutboundContext context,
            Sockets sockets,
            Among among,
            Throttle throttle,
            FrameBuffers buffers,
            Supplier<Optional<Relay>> relay) {
        super(context, among.leader());
        this.among = among;
        this.carrier = Carrier.of(sockets, new ResponseReader.Memory(buffers, this::reading));
        this.loads = new StoreLoads(relay, this::call);
        this.plan = new FetchPlan(throttle, loads);
        this.buffers = buffers;
    }

    /** This stream has the {@code number} among {@code count} streams to the leader's node. */
    record Among(int leader, int number, int count) {}

    /** A place in this stream for a follower. */
    LeaderFeed open(int leaderEpoch, PartitionHandle follower) {
        long openedMs = nowMs();
        return new FollowedPartition(this::wished, () -> troubleSince(openedMs), follower, leaderEpoch);
    }

    private Optional<FetchTrouble> troubleSince(long openedMs) {
        return Optional.ofNullable(trouble)
                .map(found -> new FetchTrouble(Math.max(openedMs, found.sinceMs()), found.reason()));
    }

    /** Notes what keeps all followers of this node from fetching, until its next answer. */
    private void noteTrouble(long sinceMs, String reason) {
        trouble = FetchTrouble.continuing(trouble, sinceMs, reason);
    }

    /** The leader's node has owed an answer since then. Of the connection's thread. */
    void silent(long sinceMs) {
        noteSilence(sinceMs, "no answer from the leader's node");
    }

    private void noteSilence(long sinceMs, String reason) {
        noteTrouble(sinceMs, reason);
        silentSinceMs = OptionalLong.of(silentSinceMs.orElse(sinceMs));
    }

    /** Since when followers have waited in vain for any byte from the leader's node. Any thread. */
    OptionalLong silentSinceMs() {
        return silentSinceMs;
    }

    private void endSilence() {
        if (silentSinceMs.isPresent()) {
            silentSinceMs = OptionalLong.empty();
        }
    }

    /** A follower has left a wish. Any thread. */
    private void wished(FollowedPartition place) {
        wishes.add(place);
        WakeUps.soon(this::call);
    }

    private void call() {
        if ((!wishes.isEmpty() || loads.haveEnded()) && called.compareAndSet(false, true)) {
            wake();
        }
    }

    @Override
    void connect() {
        if (CoordinatedShutdown.get(context.system()).getShutdownReason().isPresent()) {
            // The actor system ends, and what was set for later with it.
            return;
        }
        plan.withdrawFromStalled();
        if (!NodeConnections.open(context, carrier, node, new FetchLoop(this))) {
            // Its registration is on the way, or it is gone for good: what followers leave must not wait for it.
            noteTrouble(nowMs(), "the leader's node is not registered");
            endSilence();
            takeWishes(limits().pauseMs());
            if (keepRunning()) {
                again();
            }
        }
    }

    /** Takes in what followers wish. Of the connection's thread. */
    void takeWishes(long longestPauseMs) {
        called.set(false);
        for (FollowedPartition place = wishes.poll(); place != null; place = wishes.poll()) {
            FollowedPartition from = place;
            place.takeWish().ifPresent(wish -> plan.take(from, wish, nowMs(), longestPauseMs));
        }
        if (loads.haveEnded()) {
            WakeUps.after(() -> plan.takeLoads(nowMs()));
        }
    }

    /** The leader's node has answered. Of the connection's thread. */
    void answered() {
        if (trouble != null) {
            trouble = null;
        }
    }

    @Override
    void served() {
        super.served();
        if (pauseMs > 0) {
            LOG.atLevel(level()).log("node {} is reachable again", node);
            pauseMs = 0;
        }
    }

    /** When the connection last read something, or waited for memory instead of for the leader. */
    long heardMs() {
        return heardMs;
    }

    /** Warns at intervals while a response finds no memory. Runs on the connection's thread. */
    void reading(boolean hasMemory) {
        heardMs = nowMs();
        endSilence();
        if (hasMemory) {
            warnOfMemoryAtMs = Long.MAX_VALUE;
        } else if (warnOfMemoryAtMs == Long.MAX_VALUE) {
            warnOfMemoryAtMs = nowMs() + MEMORY_WARNING_MS;
            noteTrouble(nowMs(), "earlier fetch responses wait to be appended");
        } else if (nowMs() >= warnOfMemoryAtMs) {
            warnOfMemoryAtMs = nowMs() + MEMORY_WARNING_MS;
            LOG.warn(
                    "replication from node {} is stalled: {} bytes of fetch responses wait to be appended; check this node's disks",
                    node,
                    buffers.usedBytes());
        }
    }

    /** The connection has ended: because nothing is left to follow, or it broke. Of its thread. */
    void ended(Optional<Throwable> cause) {
        detach();
        // Whoever has called this connection last may not have been heard any more, and the next one must not rely on
        // it.
        called.set(false);
        if (keepRunning()) {
            cause.ifPresent(this::lost);
            again();
        } else {
            endSilence();
        }
    }

    @Override
    boolean hasWork() {
        return !plan.isEmpty() || !wishes.isEmpty() || loads.haveEnded();
    }

    private void lost(Throwable cause) {
        broke(cause);
        String message = Objects.requireNonNullElse(cause.getMessage(), cause.toString());
        noteSilence(nowMs(), "the connection failed: " + message);
        if (pauseMs == 0 && !(cause instanceof MisdirectedException)) {
            LOG.atLevel(level()).log("lost the connection to node {}, retrying: {}", node, cause.toString());
        }
    }

    /** The streams to one node break together, and one line is enough. */
    private Level level() {
        return among.number() == 0 ? Level.INFO : Level.DEBUG;
    }

    private void again() {
        pauseMs = BACKOFF.nextMs(pauseMs);
        try {
            context.system()
                    .scheduler()
                    .scheduleOnce(
                            Duration.ofMillis(pauseMs),
                            this::connect,
                            context.system().executionContext());
        } catch (IllegalStateException schedulerStopped) {
            LOG.debug("not reconnecting to node {}: this node is stopping", node);
        }
    }

    FetchPlan plan() {
        return plan;
    }

    FollowerLimits limits() {
        return FollowerLimits.of(context.settings().get(), buffers.ordinaryBytes() / among.count());
    }

    /** This node as the leader's node knows it. */
    Follower self() {
        BrokerImage self = context.metadata().image().brokers().get(context.nodeId());
        return new Follower(context.nodeId(), self == null ? -1 : self.epoch());
    }

    String clientId() {
        return StreamNames.clientId(context.nodeId(), among.number());
    }
}
