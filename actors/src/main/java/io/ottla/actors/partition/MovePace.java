package io.ottla.actors.partition;

import io.ottla.actors.partition.state.ByteRate;
import io.ottla.actors.time.Uptime;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Throttles the moves of replicas between log directories, which share these threads and one rate limit. Thread-safe. */
public final class MovePace {
    /** The delay when a move waits for something other than the rate: disk space, or a readable log. */
    private static final long LATER_MS = 500;

    private final Executor threads;
    private final LongSupplier bytesPerSecond;
    private final ByteRate rate = new ByteRate();

    /**
     * Creates a throttle.
     *
     * @param threads do the copying, step by step
     * @param bytesPerSecond {@code replica.alter.log.dirs.io.max.bytes.per.second}, asked anew each time
     */
    public MovePace(Executor threads, LongSupplier bytesPerSecond) {
        this.threads = threads;
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Runs the next step once the bytes copied so far are within the current rate limit. */
    void next(Runnable step) {
        long waitMs = waitMs();
        if (waitMs == 0) {
            threads.execute(step);
        } else {
            after(waitMs, () -> next(step));
        }
    }

    /** Runs the next step after a moment. */
    void later(Runnable step) {
        after(LATER_MS, step);
    }

    /** Counts copied bytes against the limit. */
    synchronized void moved(long bytes) {
        rate.moved(bytes, bytesPerSecond.getAsLong(), Uptime.ms());
    }

    private synchronized long waitMs() {
        return rate.waitMs(bytesPerSecond.getAsLong(), Uptime.ms());
    }

    private void after(long waitMs, Runnable step) {
        CompletableFuture.delayedExecutor(waitMs, TimeUnit.MILLISECONDS, threads)
                .execute(step);
    }
}
