package io.ottla.actors.partition.state;

import io.ottla.storage.batch.BatchHeader;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * The last batches of each idempotent producer and partition that a node refused with a retriable error. The node need not have known
 * the partition then. Thread-safe.
 *
 * <p>The producer's next batch may be in flight already. It is out of order only because of that refusal, so it gets a retriable error too.
 * OUT_OF_ORDER_SEQUENCE_NUMBER would make librdkafka send all unacknowledged batches again under a new epoch, also those that are in the log.
 * A batch that does not follow the last refusal is checked as usual, so a producer that has dropped a batch learns of the gap.
 */
public final class RefusedBatches {
    private static final int MAX_REFUSALS = 20_000;

    /** Batches that were in flight together arrive within this time. */
    private static final long KEEP_MS = 60_000;

    private final Map<Key, Refusal> last = new LinkedHashMap<>();
    private volatile boolean empty = true;

    /** {@code topic} is the hash of the name or id, because an unknown topic's name may be long. A collision only costs a retry. */
    private record Key(long producerId, int topic, int partition) {}

    private record Refusal(short epoch, int firstSequence, int nextSequence, long atMs) {
        static Refusal of(Batch batch, long nowMs) {
            return new Refusal(
                    batch.epoch(), batch.firstSequence(), (batch.lastSequence() + 1) & Integer.MAX_VALUE, nowMs);
        }

        Refusal with(Refusal other) {
            return new Refusal(
                    epoch,
                    isBefore(firstSequence, other.firstSequence) ? firstSequence : other.firstSequence,
                    isBefore(nextSequence, other.nextSequence) ? other.nextSequence : nextSequence,
                    other.atMs);
        }

        boolean isPrecededBy(Batch batch) {
            return epoch == batch.epoch() && isBefore(batch.firstSequence(), firstSequence);
        }

        boolean isFollowedBy(Batch batch) {
            return epoch == batch.epoch()
                    && isBefore(firstSequence, batch.firstSequence())
                    && !isBefore(nextSequence, batch.firstSequence());
        }

        /** Sequence numbers wrap at 2^31. */
        private static boolean isBefore(int one, int other) {
            return (other - one) << 1 > 0;
        }
    }

    /** The producer of a batch and its sequence numbers. */
    public record Batch(long producerId, short epoch, int firstSequence, int lastSequence) {
        /** Reads the header of a batch that is not validated yet; empty unless it has sequence numbers. */
        public static Optional<Batch> of(ByteBuffer batch) {
            int at = batch.position();
            if (batch.remaining() < BatchHeader.BYTES
                    || BatchHeader.magic(batch, at) != BatchHeader.MAGIC
                    || BatchHeader.producerId(batch, at) < 0
                    || BatchHeader.baseSequence(batch, at) < 0) {
                return Optional.empty();
            }
            return Optional.of(new Batch(
                    BatchHeader.producerId(batch, at),
                    BatchHeader.producerEpoch(batch, at),
                    BatchHeader.baseSequence(batch, at),
                    BatchHeader.lastSequence(batch, at)));
        }
    }

    /** Whether no refusal is remembered. */
    public boolean isEmpty() {
        return empty;
    }

    /** Records a refusal by a replica, which handles batches in order. When the table is full, the oldest refusal is forgotten. */
    public synchronized void refused(TopicPartition partition, Batch batch, long nowMs) {
        put(new Key(batch.producerId(), partition.topic().hashCode(), partition.partition()), Refusal.of(batch, nowMs));
    }

    /** Records a refused batch that may not have reached a replica. Such batches come in any order, so their sequence ranges are merged. */
    public void withdrawn(TopicPartition partition, Batch batch, long nowMs) {
        add(new Key(batch.producerId(), partition.topic().hashCode(), partition.partition()), Refusal.of(batch, nowMs));
    }

    /** Records a refused batch for a topic id that the node does not know. It is merged with the producer's other refusals. */
    public void withdrawn(Uuid topicId, int partition, Batch batch, long nowMs) {
        add(new Key(batch.producerId(), topicId.hashCode(), partition), Refusal.of(batch, nowMs));
    }

    private synchronized void add(Key key, Refusal refusal) {
        Refusal before = last.get(key);
        if (before == null || before.epoch() < refusal.epoch()) {
            put(key, refusal);
        } else if (before.epoch() == refusal.epoch()) {
            put(key, before.with(refusal));
        }
    }

    private void put(Key key, Refusal refusal) {
        last.remove(key);
        if (last.size() >= MAX_REFUSALS) {
            last.remove(last.keySet().iterator().next());
        }
        last.put(key, refusal);
        empty = false;
    }

    /**
     * Returns whether the batch directly follows a refused one. Forgets its producer's refusals, unless the batch precedes the refused
     * ones.
     */
    public synchronized boolean arrived(TopicIdPartition id, Batch batch, long nowMs) {
        expire(nowMs);
        Key key = new Key(batch.producerId(), id.topic().hashCode(), id.partition());
        Refusal byId = last.remove(new Key(batch.producerId(), id.topicId().hashCode(), id.partition()));
        if (byId != null) {
            add(key, byId);
        }
        Refusal refusal = last.get(key);
        if (refusal == null || refusal.isPrecededBy(batch)) {
            return false;
        }
        last.remove(key);
        return refusal.isFollowedBy(batch);
    }

    /** Forgets old refusals, whose producers have moved to another node. */
    private void expire(long nowMs) {
        Iterator<Refusal> oldestFirst = last.values().iterator();
        while (oldestFirst.hasNext() && nowMs - oldestFirst.next().atMs() > KEEP_MS) {
            oldestFirst.remove();
        }
        empty = last.isEmpty();
    }
}
