package io.ottla.storage;

/** Counts a log's truncations. The writer increments it before it truncates a file, and readers compare it after a read. Any thread. */
public final class Truncations {
    private volatile long count;

    public long count() {
        return count;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only the log's single writer counts
    public void begin() {
        count++;
    }
}
