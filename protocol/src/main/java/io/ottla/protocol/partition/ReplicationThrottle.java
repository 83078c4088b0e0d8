package io.ottla.protocol.partition;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.Mover;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.partition.MoveRates;
import io.ottla.actors.partition.state.ByteRate;
import java.util.Arrays;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Holds replication back so that moving partitions leaves room for clients. It limits replicas that are not in sync: those that a topic
 * names (KIP-73), and those that a move adds. Any thread.
 */
public final class ReplicationThrottle {
    private static final String EVERY_REPLICA = "*";

    private final Side side;
    private final int nodeId;
    private final MetadataCache metadata;
    private final LongSupplier steadyMs;
    private final Limit named;
    private final Limit moves;
    private final Limit operators;

    /** Which end of the copying is held back. */
    public enum Side {
        /** What this node's leaders send. */
        LEADER("leader.replication.throttled.rate", "leader.replication.throttled.replicas"),
        /** What this node's followers fetch. */
        FOLLOWER("follower.replication.throttled.rate", "follower.replication.throttled.replicas");

        private final String rate;
        private final String replicas;

        Side(String rate, String replicas) {
            this.rate = rate;
            this.replicas = replicas;
        }
    }

    /** A rate that several replicas share. */
    public final class Limit {
        private final LongSupplier bytesPerSecond;
        private final ByteRate moved = new ByteRate();

        private Limit(LongSupplier bytesPerSecond) {
            this.bytesPerSecond = bytesPerSecond;
        }

        /** Takes note of bytes that were copied. */
        public synchronized void moved(long bytes) {
            moved.moved(bytes, bytesPerSecond.getAsLong(), steadyMs.getAsLong());
        }

        /** How long to wait before asking again, in milliseconds; 0 when more may be copied. */
        public synchronized long waitMs() {
            return moved.waitMs(bytesPerSecond.getAsLong(), steadyMs.getAsLong());
        }
    }

    /** The throttle of one side of a node; {@code steadyMs} are milliseconds of a clock that does not jump. */
    public ReplicationThrottle(
            Side side,
            int nodeId,
            MetadataCache metadata,
            Supplier<BrokerSettings> settings,
            MoveRates rates,
            LongSupplier steadyMs) {
        this.side = side;
        this.nodeId = nodeId;
        this.metadata = metadata;
        this.steadyMs = steadyMs;
        operators = new Limit(() -> settings.get().getLong(Mover.OPERATOR_THROTTLE));
        named = new Limit(() -> settings.get().getLong(side.rate));
        moves = new Limit(() -> side == Side.LEADER ? rates.outgoing(settings.get()) : rates.incoming(settings.get()));
    }

    /**
     * The limit for copying this partition to a follower; null if there is none.
     *
     * @param follower the node that fetches
     */
    public @Nullable Limit limitOf(String topic, int partition, int follower) {
        MetadataImage image = metadata.image();
        PartitionImage known = image.topics()
                .topic(topic)
                .flatMap(one -> one.partition(partition))
                .orElse(null);
        if (known == null || known.isr().contains(follower)) {
            return null;
        }
        if (named.bytesPerSecond.getAsLong() != Long.MAX_VALUE
                && isNamed(image.config(ConfigResource.topic(topic)).get(side.replicas), partition)) {
            return named;
        }
        Mover mover = known.addingReplicas().contains(follower) ? known.mover().orElse(null) : null;
        if (mover == Mover.OPERATOR && operators.bytesPerSecond.getAsLong() != Long.MAX_VALUE) {
            return operators;
        }
        return mover != null && mover.isThrottled() ? moves : null;
    }

    /** Whether this limit is for replicas that a move adds, and not for those that a topic names. */
    public boolean isOfMoves(Limit limit) {
        return limit != named;
    }

    private boolean isNamed(@Nullable String replicas, int partition) {
        if (replicas == null) {
            return false;
        }
        String own = partition + ":" + nodeId;
        return Arrays.stream(replicas.split(","))
                .map(String::trim)
                .anyMatch(replica -> replica.equals(EVERY_REPLICA) || replica.equals(own));
    }

    /** How long until a replica that is held back may go on, in milliseconds; 0 if none is held back. */
    public long waitMs() {
        return LongStream.of(named.waitMs(), moves.waitMs(), operators.waitMs())
                .filter(waitMs -> waitMs > 0)
                .min()
                .orElse(0);
    }
}
