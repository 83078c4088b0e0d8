package io.ottla.storage;

/**
 * Decides when a busy log is flushed although its settings do not ask for it. Otherwise the kernel collects gigabytes of dirty
 * pages and blocks appends while it writes them in one burst. Quiet logs are left to the kernel, which batches them better.
 */
final class WriteBehind {
    static final long MIN_BYTES = 32L << 20;
    static final long INTERVAL_MS = 5000;

    private long bytes;
    private long sinceMs;

    void appended(int appendedBytes, long nowMs) {
        sinceMs = bytes == 0 ? nowMs : Math.min(sinceMs, nowMs);
        bytes += appendedBytes;
    }

    boolean isDue(long nowMs) {
        return bytes >= MIN_BYTES && nowMs - sinceMs >= INTERVAL_MS;
    }

    void flushStarted(long uncoveredBytes, long nowMs) {
        bytes = uncoveredBytes;
        sinceMs = nowMs;
    }
}
