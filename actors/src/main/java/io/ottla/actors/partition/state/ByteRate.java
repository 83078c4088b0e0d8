package io.ottla.actors.partition.state;

/**
 * A rate limit in bytes per second. Delays use the current rate, so raising or removing it also releases callers that
 * already wait. Pure: monotonic time is an argument. The owner synchronizes access.
 */
public final class ByteRate {
    private static final double MS_PER_SECOND = 1_000;

    /** Longer waits are cut into pieces, as the rate may have changed by then. */
    private static final long LONGEST_WAIT_MS = 1_000;

    private double owedBytes;
    private long paidMs;

    /** Counts transferred bytes against the limit. */
    public void moved(long bytes, long bytesPerSecond, long nowMs) {
        pay(bytesPerSecond, nowMs);
        owedBytes += bytes;
    }

    /** How long to wait before asking again, in milliseconds; 0 when more may pass. At a rate of 0 nothing passes. */
    public long waitMs(long bytesPerSecond, long nowMs) {
        pay(bytesPerSecond, nowMs);
        if (bytesPerSecond <= 0) {
            return LONGEST_WAIT_MS;
        }
        return (long) Math.ceil(Math.min(owedBytes * MS_PER_SECOND / bytesPerSecond, LONGEST_WAIT_MS));
    }

    private void pay(long bytesPerSecond, long nowMs) {
        double paid = Math.max(0, bytesPerSecond) * (double) (nowMs - paidMs) / MS_PER_SECOND;
        owedBytes = Math.max(0, owedBytes - Math.max(0, paid));
        paidMs = nowMs;
    }
}
