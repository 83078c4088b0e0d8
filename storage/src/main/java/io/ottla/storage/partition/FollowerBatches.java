package io.ottla.storage.partition;

import io.ottla.storage.append.AppendResult.Rejected;
import io.ottla.storage.append.Rejection;
import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.producer.TransactionMarker;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.InvalidRecordException;

/** Checks what a leader sent before a follower writes it: whole batches, intact, continuing the follower's log. Pure. */
final class FollowerBatches {
    private FollowerBatches() {}

    /**
     * Returns the index at which the usable batches end: before an incomplete batch, or before a batch with an epoch above
     * {@code leaderEpoch}. Such a batch comes from a leader that this follower does not know yet.
     */
    static int usableEnd(ByteBuffer records, int leaderEpoch) {
        int at = records.position();
        while (records.limit() - at >= BatchHeader.BYTES) {
            int size = BatchHeader.sizeInBytes(records, at);
            boolean whole = size <= records.limit() - at;
            if (size >= BatchHeader.BYTES && (!whole || BatchHeader.leaderEpoch(records, at) > leaderEpoch)) {
                return at;
            }
            if (size < BatchHeader.BYTES) {
                // An impossible length. The batch stays in, so that check() rejects it with a reason.
                return records.limit();
            }
            at += size;
        }
        return at;
    }

    /** Empty when the batches may be written at the end of a log. */
    static Optional<Rejected> check(ByteBuffer records, long logEndOffset) {
        long expected = logEndOffset;
        for (int at = records.position(); at < records.limit(); ) {
            int size = BatchHeader.sizeInBytes(records, at);
            if (size < BatchHeader.BYTES || BatchHeader.magic(records, at) != BatchHeader.MAGIC) {
                return corrupt("a batch of " + size + " bytes and magic " + BatchHeader.magic(records, at));
            }
            if (BatchHeader.computeCrc(records, at, size) != BatchHeader.storedCrc(records, at)) {
                return corrupt("wrong checksum of the batch at offset " + BatchHeader.baseOffset(records, at));
            }
            if (BatchHeader.baseOffset(records, at) < expected || !BatchHeader.hasValidOffsets(records, at)) {
                return Optional.of(new Rejected(
                        Rejection.UNEXPECTED_OFFSET,
                        "batch starts at offset " + BatchHeader.baseOffset(records, at) + ", expected at least "
                                + expected));
            }
            if (BatchHeader.isControl(records, at)) {
                try {
                    TransactionMarker.read(records, at);
                } catch (InvalidRecordException malformed) {
                    return corrupt(String.valueOf(malformed.getMessage()));
                }
            }
            expected = BatchHeader.lastOffset(records, at) + 1;
            at += size;
        }
        return Optional.empty();
    }

    private static Optional<Rejected> corrupt(String message) {
        return Optional.of(new Rejected(Rejection.CORRUPT_MESSAGE, message));
    }
}
