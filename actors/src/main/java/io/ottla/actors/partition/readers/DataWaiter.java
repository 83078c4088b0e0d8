package io.ottla.actors.partition.readers;

/**
 * A fetch that waits for a partition to reach its {@code min.bytes}.
 *
 * <p>Registered with any number of partitions at once; each calls {@link #wake} when it has something, on any thread.
 */
public interface DataWaiter {
    /** There may be more to read, or the partition can no longer be read here. May be called more than once. */
    void wake();

    /** Whether the wait is over, so that the partition may forget this waiter. */
    boolean finished();
}
