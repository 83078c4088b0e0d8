package io.ottla.limits;

/** Bounds what a node decompresses of one record for a queue: for a dead letter, or for a worker over HTTP. */
public final class RecordLimit {
    private static final int MAX_DECOMPRESSED_BYTES = 16 << 20;

    private RecordLimit() {}

    /** The largest record that is read from a batch of this size. One that is no larger than its batch is always read. */
    public static int inBatchOf(int batchBytes) {
        return Math.max(MAX_DECOMPRESSED_BYTES, batchBytes);
    }
}
