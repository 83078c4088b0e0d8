package io.ottla.protocol.net.frames;

import java.util.concurrent.TimeUnit;

/** Decides from samples whether a request arrives too slowly to keep its reserved memory. Not thread-safe. */
final class MinimumRate {
    private static final long WINDOW_SECONDS = 3;
    private static final long MIN_BYTES_PER_SECOND = 64 * 1024;

    /** A request must also arrive at a rate that completes it in this time. Clients time out earlier by default. */
    private static final long MAX_REQUEST_SECONDS = 60;

    private boolean sampled;
    private long windowStartNanos;
    private int windowStartBytes;

    /** Forgets the samples of the previous request. */
    void reset() {
        sampled = false;
    }

    /** Takes a sample. Returns true if it ends a window in which too few bytes arrived. */
    boolean isMissed(long nowNanos, int receivedBytes, int length) {
        if (sampled && nowNanos - windowStartNanos < TimeUnit.SECONDS.toNanos(WINDOW_SECONDS)) {
            return false;
        }
        long dueBytes = WINDOW_SECONDS * Math.max(MIN_BYTES_PER_SECOND, length / MAX_REQUEST_SECONDS);
        boolean missed = sampled && receivedBytes - windowStartBytes < dueBytes;
        sampled = true;
        windowStartNanos = nowNanos;
        windowStartBytes = receivedBytes;
        return missed;
    }
}
