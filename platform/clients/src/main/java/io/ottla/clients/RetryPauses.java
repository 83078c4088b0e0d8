package io.ottla.clients;

import io.ottla.limits.retry.Backoff;

/** The pauses between the retries of one job in a part. They double with each failure in a row. Used by one thread at a time. */
public final class RetryPauses {
    private final Backoff backoff;
    private final long stableMs;
    private long lastMs;

    /** Pauses from the first to the maximum. A run that outlasts the maximum resets them. */
    public RetryPauses(long firstMs, long maxMs) {
        this(firstMs, maxMs, maxMs);
    }

    /** Pauses from the first to the maximum. Only a run of more than {@code stableMs} resets them. */
    public RetryPauses(long firstMs, long maxMs, long stableMs) {
        backoff = new Backoff(firstMs, maxMs);
        this.stableMs = stableMs;
    }

    /** The pause in ms after one more failure. */
    public long nextMs() {
        lastMs = backoff.nextMs(lastMs);
        return lastMs;
    }

    /** The pause in ms after a run that failed after this many ms. */
    public long afterFailure(long ranMs) {
        if (ranMs > stableMs) {
            lastMs = 0;
        }
        return nextMs();
    }
}
