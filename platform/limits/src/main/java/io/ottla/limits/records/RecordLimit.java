package io.ottla.limits.records;

import io.ottla.limits.heap.HeapShare;

/** Bounds what a node holds of one record, for an HTTP caller or for a dead letter (safety rule X1). */
public final class RecordLimit {
    /** What a header takes on the heap beside its bytes. */
    public static final int HEADER_BYTES = 100;

    /** A reader asks the {@code ReadMemory} for each record above this size. */
    public static final int LARGE_BYTES = 64 << 10;

    private static final long LEAST_BYTES = 16 << 20;
    private static final long MOST_BYTES = 1 << 30;

    private RecordLimit() {}

    /** The largest record that is read from a batch of this size. One that is no larger than its batch is always read. */
    public static long inBatchOf(int batchBytes) {
        long share = Math.min(MOST_BYTES, HeapShare.ONE_RECORD.bytes());
        return Math.max(Math.max(LEAST_BYTES, share), batchBytes);
    }

    /** Why a record of this size is not read. */
    public static String tooLarge(long bytes) {
        return "The record takes " + bytes + " bytes when it is decompressed, and this node reads at most "
                + (inBatchOf(0) >> 20) + " MiB. Read it with a Kafka client, or raise the heap in OTTLA_HEAP_OPTS.";
    }
}
