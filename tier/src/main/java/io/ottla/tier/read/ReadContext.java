package io.ottla.tier.read;

import io.ottla.tier.store.Priority;
import java.io.IOException;

/** What the readers of a node's store work with. Any thread. */
public interface ReadContext {
    /** The way to the store for work of this priority. It may wait to make sure that the store is the cluster's. */
    Indexes indexes(Priority priority) throws IOException;

    /** Runs work that waits for the store or the cache's disk. */
    void execute(Runnable work);

    /** Like {@link #execute}, but for the entries of a window, on more threads. No reader's own work waits behind it. */
    void executeAhead(Runnable work);

    /** Runs short work after a pause, on any thread. */
    void after(long delayMs, Runnable work);

    /** Milliseconds of a clock that never goes back. */
    long uptimeMs();

    /** The most loads and searches that may be under way or queued. */
    int maxPending();
}
