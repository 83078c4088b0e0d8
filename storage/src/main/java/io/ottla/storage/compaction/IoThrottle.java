package io.ottla.storage.compaction;

/** Limits the I/O rate of a compaction, check or repair, and can cancel it. */
@FunctionalInterface
public interface IoThrottle {
    /**
     * Reports bytes that were read or written, and blocks as long as the rate limit requires. Throws
     * {@link java.util.concurrent.CancellationException} if the work is cancelled.
     */
    void moved(long bytes);
}
