package io.ottla.storage.batch;

import io.ottla.limits.heap.HeapShare;

/**
 * Estimates the heap that a batch takes when all its records are held as objects, as when a marker is parsed (safety rule X1). A compressed
 * batch of a few KB can hold gigabytes.
 */
final class HeldSize {
    /** An eighth of the heap, but enough for any batch of 1 MB that is not compressed and has no headers. */
    static final long LIMIT_BYTES = Math.max(32L << 20, HeapShare.ONE_BATCH.bytes());

    private static final int RECORD_BYTES = 192;
    private static final int HEADER_BYTES = 128;

    private HeldSize() {}

    /** Whether these records fit the limit. For an uncompressed batch pass 0 bytes, because its records share the batch's buffer. */
    static boolean fits(long decompressedBytes, long records, long headers) {
        return decompressedBytes + records * RECORD_BYTES + headers * HEADER_BYTES <= LIMIT_BYTES;
    }

    static String tooLarge() {
        return "the batch's records take more than " + LIMIT_BYTES + " bytes when decompressed";
    }
}
