package io.ottla.actors.partition;

import io.ottla.actors.partition.state.ByteRate;
import io.ottla.actors.time.Uptime;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** How fast replicas move between log directories: so many threads, and so many bytes a second for all of them. Any thread. */
public final class MovePace {
    /** Where a move has to wait for something else: room on the disk, or another look at the log. */
    private static final long LATER_MS = 500;

    private final Executor threads;
    private final LongSupplier bytesPerSecond;
    private final ByteRate rate = new ByteRate();

    /**
     * A pace.
     *
     * @param threads do the copying, step by step
     * @param bytesPerSecond {@code replica.alter.log.dirs.io.max.bytes.per.second}, asked anew each time
     */
    public MovePace(Executor threads, LongSupplier bytesPerSecond) {
        this.threads = threads;
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Runs the next step when what was copied so far allows it, at the rate of that moment. */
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

    /** Takes note of bytes that were copied. */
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
