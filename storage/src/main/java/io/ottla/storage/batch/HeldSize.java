package io.ottla.storage.batch;

/**
 * What a batch takes on the heap when all its records are held as objects, as the reader of a marker holds them (safety rule X1). A compressed
 * batch of a few KB can hold gigabytes.
 */
final class HeldSize {
    /** An eighth of the heap, but enough for any batch of 1 MB that is not compressed and has no headers. */
    static final long LIMIT_BYTES = Math.max(32L << 20, Runtime.getRuntime().maxMemory() / 8);

    private static final int RECORD_BYTES = 192;
    private static final int HEADER_BYTES = 128;

    private HeldSize() {}

    /** Whether a node may hold these records. Those of an uncompressed batch share its bytes, so they decompress to 0. */
    static boolean fits(long decompressedBytes, long records, long headers) {
        return decompressedBytes + records * RECORD_BYTES + headers * HEADER_BYTES <= LIMIT_BYTES;
    }

    /** The cause for a batch that does not fit. */
    static String tooLarge() {
        return "the batch's records take more than " + LIMIT_BYTES + " bytes when decompressed";
    }
}
