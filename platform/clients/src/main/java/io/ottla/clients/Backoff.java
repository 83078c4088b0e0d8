package io.ottla.clients;

/** The pauses between the retries of one job in a part. They double with each failure in a row. Used by one thread at a time. */
public final class Backoff {
    private final long firstMs;
    private final long maxMs;
    private final long stableMs;
    private long lastMs;

    /** Pauses from the first to the maximum. A run that outlasts the maximum resets them. */
    public Backoff(long firstMs, long maxMs) {
        this(firstMs, maxMs, maxMs);
    }

    /** Pauses from the first to the maximum. Only a run of more than {@code stableMs} resets them. */
    public Backoff(long firstMs, long maxMs, long stableMs) {
        this.firstMs = firstMs;
        this.maxMs = maxMs;
        this.stableMs = stableMs;
    }

    /** The pause in ms after one more failure. */
    public long nextMs() {
        lastMs = lastMs == 0 ? Math.min(firstMs, maxMs) : lastMs + Math.min(lastMs, maxMs - lastMs);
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
