package io.ottla.actors.partition.state;

import io.ottla.storage.batch.BatchHeader;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The last batches of each idempotent producer that a replica refused with a retriable error. Thread-safe.
 *
 * <p>The producer's next batch may be in flight already. It is out of order only because of that refusal, so it gets a retriable error too.
 * OUT_OF_ORDER_SEQUENCE_NUMBER would make librdkafka send all unacknowledged batches again under a new epoch, also those that are in the log.
 * A batch that does not follow the last refusal is checked as usual, so a producer that has dropped a batch learns of the gap.
 */
public final class RefusedBatches {
    private static final int MAX_PRODUCERS = 1_000;

    /** Batches that were in flight together arrive within this time. */
    private static final long KEEP_MS = 60_000;

    private final Map<Long, Refusal> last = new LinkedHashMap<>();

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
    public synchronized boolean isEmpty() {
        return last.isEmpty();
    }

    /** Notes a refusal. With too many producers the oldest refusal is forgotten. */
    public synchronized void refused(Batch batch, long nowMs) {
        put(batch.producerId(), Refusal.of(batch, nowMs));
    }

    /** Notes a batch that has not reached the replica. Such batches are noted in any order, and their refusals add up. */
    public synchronized void withdrawn(Batch batch, long nowMs) {
        Refusal before = last.get(batch.producerId());
        if (before == null || before.epoch() < batch.epoch()) {
            refused(batch, nowMs);
        } else if (before.epoch() == batch.epoch()) {
            put(batch.producerId(), before.with(Refusal.of(batch, nowMs)));
        }
    }

    private void put(long producerId, Refusal refusal) {
        last.remove(producerId);
        if (last.size() >= MAX_PRODUCERS) {
            last.remove(last.keySet().iterator().next());
        }
        last.put(producerId, refusal);
    }

    /** Returns whether the batch directly follows a refused one. Unless it comes before them, its producer's refusals are forgotten. */
    public synchronized boolean arrived(Batch batch) {
        Refusal refusal = last.get(batch.producerId());
        if (refusal == null || refusal.isPrecededBy(batch)) {
            return false;
        }
        last.remove(batch.producerId());
        return refusal.isFollowedBy(batch);
    }

    /** Forgets the refusals of producers that have gone elsewhere. */
    public synchronized void expire(long nowMs) {
        last.values().removeIf(refusal -> nowMs - refusal.atMs() > KEEP_MS);
    }
}
