package io.ottla.web.endpoint;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Threads for the calls of {@link Endpoint#blocking}. It has none while it is idle, and answers overload with 503. Thread-safe. */
public final class CallPool implements AutoCloseable {
    private static final int IDLE_SECONDS = 30;

    private final ThreadPoolExecutor threads;
    private final String overloadMessage;
    private final long maxWaitNanos;

    /** A pool that refuses a call when this many are queued, or when it is closed. */
    public CallPool(String threadName, int size, int queued, String overloadMessage) {
        this(threadName, size, queued, overloadMessage, Duration.ofNanos(Long.MAX_VALUE));
    }

    /** A pool that also refuses a call that has waited too long, because its client has given up. */
    public CallPool(String threadName, int size, int queued, String overloadMessage, Duration maxWait) {
        this.overloadMessage = overloadMessage;
        maxWaitNanos = maxWait.toNanos();
        threads = new ThreadPoolExecutor(
                size, size, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(queued), task -> {
                    Thread thread = new Thread(task, threadName);
                    thread.setDaemon(true);
                    return thread;
                });
        threads.allowCoreThreadTimeOut(true);
    }

    <R> CompletableFuture<R> submit(Supplier<R> work) {
        long arrivedNanos = System.nanoTime();
        try {
            return CompletableFuture.supplyAsync(
                    () -> {
                        if (System.nanoTime() - arrivedNanos >= maxWaitNanos) {
                            throw overloaded();
                        }
                        return work.get();
                    },
                    threads);
        } catch (RejectedExecutionException full) {
            return CompletableFuture.failedFuture(overloaded());
        }
    }

    private HttpError overloaded() {
        return HttpError.of(503, overloadMessage);
    }

    /** Interrupts the running calls and drops the queued ones. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
