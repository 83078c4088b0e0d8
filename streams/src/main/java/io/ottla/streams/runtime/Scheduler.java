package io.ottla.streams.runtime;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs the threads of an instance, and lets them wait for each other. The defaults use the system's threads. */
public interface Scheduler {
    /** The scheduler of every application. */
    Scheduler THREADS = new Scheduler() {};

    /** Runs the worker's steps from now on. */
    default void start(Worker worker) {
        worker.start();
    }

    /** Waits for the worker's last step, if it has begun. A time-out of 0 is no limit. */
    default void join(Worker worker, long timeoutMs) throws InterruptedException {
        worker.join(timeoutMs);
    }

    /** Waits until the worker has completed the future. */
    default void await(Worker worker, CompletableFuture<?> done) {
        done.join();
    }

    /** The next command of a worker that has nothing else to do. Null if none has come for a while. */
    default @Nullable Runnable awaitCommand(BlockingQueue<Runnable> commands) throws InterruptedException {
        return commands.poll(1, TimeUnit.SECONDS);
    }
}
