package io.ottla.web;

/**
 * How much the kernel may hold for one stream whose client does not read (safety rule H3). A few streams get large buffers, which
 * a distant client needs to read fast. The 4,096 streams of a port together stay below 224 MiB.
 */
final class SendBuffers {
    /** What Linux lets a buffer grow to by default. */
    static final int SYSTEM_BYTES = 4 << 20;

    private static final int MEDIUM_BYTES = 256 << 10;
    private static final int SMALL_BYTES = 32 << 10;
    private static final long SYSTEM_BUDGET = 32L << 20;
    private static final long MEDIUM_BUDGET = 96L << 20;

    private SendBuffers() {}

    /** The buffer of a new stream, when the open ones have so many bytes together. */
    static int forNextStream(long grantedBytes) {
        if (grantedBytes + SYSTEM_BYTES <= SYSTEM_BUDGET) {
            return SYSTEM_BYTES;
        }
        return grantedBytes + MEDIUM_BYTES <= MEDIUM_BUDGET ? MEDIUM_BYTES : SMALL_BYTES;
    }
}
