package io.ottla.actors.partition.state;

import io.ottla.storage.batch.BatchHeader;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The last batch of each idempotent producer that a replica refused with a retriable error.
 *
 * <p>The producer's next batch may be in flight already. It is out of order only because of that refusal, so it gets a retriable error too.
 * OUT_OF_ORDER_SEQUENCE_NUMBER would make librdkafka send all unacknowledged batches again under a new epoch, also those that are in the log.
 * A batch that does not directly follow the last refusal is checked as usual, so a producer that has dropped a batch learns of the gap.
 */
public final class RefusedBatches {
    private static final int MAX_PRODUCERS = 1_000;

    /** Batches that were in flight together arrive within this time. */
    private static final long KEEP_MS = 60_000;

    private final Map<Long, Refusal> last = new LinkedHashMap<>();

    private record Refusal(short epoch, int nextSequence, long atMs) {}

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
        return last.isEmpty();
    }

    /** Notes a refusal. With too many producers the oldest refusal is forgotten. */
    public void refused(Batch batch, long nowMs) {
        last.remove(batch.producerId());
        if (last.size() >= MAX_PRODUCERS) {
            last.remove(last.keySet().iterator().next());
        }
        last.put(batch.producerId(), new Refusal(batch.epoch(), (batch.lastSequence() + 1) & Integer.MAX_VALUE, nowMs));
    }

    /** Forgets the last refusal of the batch's producer, and returns whether the batch directly follows it. */
    public boolean arrived(Batch batch) {
        Refusal before = last.remove(batch.producerId());
        return before != null && before.epoch() == batch.epoch() && before.nextSequence() == batch.firstSequence();
    }

    /** Forgets the refusals of producers that have gone elsewhere. */
    public void expire(long nowMs) {
        last.values().removeIf(refusal -> nowMs - refusal.atMs() > KEEP_MS);
    }
}
