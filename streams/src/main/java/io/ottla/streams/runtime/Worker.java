package io.ottla.streams.runtime;

/** A thread of an instance. Its work is a series of steps, so that a simulation can run all threads in one. */
public abstract class Worker extends Thread {
    private final Scheduler scheduler;
    private volatile boolean begun;

    /** Nothing runs until {@link #begin}. */
    protected Worker(Scheduler scheduler, String name) {
        super(name);
        this.scheduler = scheduler;
    }

    /** Does the next piece of work. Returns false after the last. */
    public abstract boolean step();

    /** Hands the thread to its scheduler. */
    public final void begin() {
        scheduler.start(this);
        begun = true;
    }

    /** Whether {@link #begin} has been called. */
    public final boolean hasBegun() {
        return begun;
    }

    @Override
    public final void run() {
        boolean more = true;
        while (more) {
            more = step();
        }
    }
}
