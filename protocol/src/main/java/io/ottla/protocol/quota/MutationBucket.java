package io.ottla.protocol.quota;

/** The token bucket for partitions created and deleted (KIP-599). It starts full and can go into debt. Thread-safe. */
final class MutationBucket {
    private final Windows windows;
    private double tokens = Double.POSITIVE_INFINITY;
    private long refilledMs;
    private double lastPerSecond;

    MutationBucket(Windows windows) {
        this.windows = windows;
    }

    /** Takes tokens and returns the time in ms until the bucket is out of debt. */
    synchronized long charge(int partitions, double perSecond, long nowMs) {
        lastPerSecond = perSecond;
        tokens = Math.min(capacity(), refilled(nowMs)) - partitions;
        refilledMs = Math.max(refilledMs, nowMs);
        return tokens >= 0 ? 0 : (long) Math.ceil(-tokens * 1e3 / perSecond);
    }

    /** Whether it is full again. */
    synchronized boolean isAtRest(long nowMs) {
        return refilled(nowMs) >= capacity();
    }

    private double capacity() {
        return lastPerSecond * windows.count() * windows.seconds();
    }

    private double refilled(long nowMs) {
        return tokens + lastPerSecond * (Math.max(0, nowMs - refilledMs) / 1e3);
    }

    /** Takes any number of tokens and returns 0. A bucket in debt gives none and returns the time to wait in ms. */
    synchronized long chargeUnlessInDebt(int partitions, double perSecond, long nowMs) {
        long delayMs = charge(0, perSecond, nowMs);
        if (delayMs == 0) {
            tokens -= partitions;
        }
        return delayMs;
    }
}
