package io.ottla.limits.retry;

/**
 * Pauses between retries that double up to a limit.
 *
 * @param firstMs the pause after the first failure
 * @param longestMs the limit
 */
public record Backoff(long firstMs, long longestMs) {
    /** The pause that follows one of {@code previousMs}; pass 0 after a success. */
    public long nextMs(long previousMs) {
        return previousMs == 0
                ? Math.min(firstMs, longestMs)
                : previousMs + Math.min(previousMs, longestMs - previousMs);
    }
}
