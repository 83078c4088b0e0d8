package io.ottla.storage.append;

import java.util.List;

/** The result of an append. */
public sealed interface AppendResult {
    /**
     * The records are in the log (in the page cache, see {@code PartitionLog.prepareFlush}).
     *
     * @param baseOffset offset of the first record
     * @param lastOffset offset of the last record
     * @param logAppendTimeMs timestamp given to the records, -1 where they keep their own
     * @param logStartOffset first offset of the log
     * @param duplicate whether an idempotent producer sent the batch again, so nothing was written and the offsets are the original ones
     * @param bytes size of the batches as stored
     * @param records number of records
     */
    record Appended(
            long baseOffset,
            long lastOffset,
            long logAppendTimeMs,
            long logStartOffset,
            boolean duplicate,
            int bytes,
            int records)
            implements AppendResult {}

    /**
     * An idempotent producer resent a batch that is older than its last five. Nothing was written, and the original offsets are unknown.
     *
     * @param below the original batch lies below this offset
     * @param logStartOffset first offset of the log
     */
    record Repeated(long below, long logStartOffset) implements AppendResult {}

    /**
     * Nothing was written.
     *
     * @param reason the kind of rejection
     * @param message the explanation, with the offending values
     * @param recordErrors the invalid records, at most 10,000 of them
     */
    record Rejected(Rejection reason, String message, List<RecordError> recordErrors) implements AppendResult {
        /** A rejection of the batch as a whole, without record errors. */
        public Rejected(Rejection reason, String message) {
            this(reason, message, List.of());
        }
    }
}
