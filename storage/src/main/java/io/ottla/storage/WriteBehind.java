package io.ottla.storage;

/**
 * Decides when a log is flushed although its settings do not ask for it. Otherwise the kernel collects gigabytes of dirty pages and blocks
 * appends while it writes them in one burst. Quiet logs are left to the kernel, which batches them better, and are flushed only minutes
 * later. That moves their recovery point, below which recovery treats damage as a hole instead of truncating the log.
 */
final class WriteBehind {
    static final long MIN_BYTES = 32L << 20;
    static final long INTERVAL_MS = 5000;
    static final long QUIET_INTERVAL_MS = 300_000;

    private long bytes;
    private long sinceMs;

    void appended(int appendedBytes, long nowMs) {
        sinceMs = bytes == 0 ? nowMs : Math.min(sinceMs, nowMs);
        bytes += appendedBytes;
    }

    boolean isDue(long nowMs) {
        return bytes > 0 && nowMs - sinceMs >= (bytes >= MIN_BYTES ? INTERVAL_MS : QUIET_INTERVAL_MS);
    }

    void flushStarted(long uncoveredBytes, long nowMs) {
        bytes = uncoveredBytes;
        sinceMs = nowMs;
    }
}
