package io.ottla.streams.store;

import org.jspecify.annotations.Nullable;

/** The thread that last worked on a task. Other threads, such as those of queries, must not touch its current record. */
public final class WorkingThread {
    private @Nullable Thread thread;

    /** Makes the calling thread the working one. */
    public void claim() {
        thread = Thread.currentThread();
    }

    /** Whether the calling thread is the working one. */
    public boolean isCaller() {
        return Thread.currentThread().equals(thread);
    }
}
