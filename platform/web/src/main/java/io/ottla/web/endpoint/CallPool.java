package io.ottla.web.endpoint;

import io.ottla.limits.fairness.LimitRefusals;
import io.ottla.limits.fairness.Shares;
import io.ottla.limits.fairness.Turns;
import io.ottla.web.Caller;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Threads for the calls of {@link Endpoint#blocking}. Principals take turns, and have {@link Shares} of the threads and of the queue.
 * It has no thread while it is idle, and answers overload with 503. Thread-safe.
 */
public final class CallPool implements AutoCloseable {
    private static final int IDLE_SECONDS = 30;

    /** A client that closes its half of the connection right after its request still gets an answer. */
    static final long CHECKS_CLIENT_AFTER_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ExecutorService threads;
    private final String overloadMessage;
    private final long maxWaitNanos;
    private final Shares waiting;
    private final Turns turns;

    /** A pool that refuses a call when this many are queued, or when it is closed. */
    public CallPool(String threadName, int size, int queued, String overloadMessage) {
        this(threadName, size, queued, overloadMessage, Duration.ofNanos(Long.MAX_VALUE));
    }

    /** A pool that also refuses a call that has waited too long, because its client has given up. */
    public CallPool(String threadName, int size, int queued, String overloadMessage, Duration maxWait) {
        this.overloadMessage = overloadMessage;
        maxWaitNanos = maxWait.toNanos();
        waiting = new Shares(queued);
        turns = new Turns(size);
        threads = new ThreadPoolExecutor(
                0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), task -> {
                    Thread thread = new Thread(task, threadName);
                    thread.setDaemon(true);
                    return thread;
                });
    }

    <R> CompletableFuture<R> submit(Call call, Supplier<R> work) {
        return submit(
                Caller.principal(call.caller()),
                () -> call.exchange().delivery().isClientGone(),
                work);
    }

    <R> CompletableFuture<R> submit(String principal, BooleanSupplier clientIsGone, Supplier<R> work) {
        long arrivedNanos = System.nanoTime();
        if (!admit(principal)) {
            return CompletableFuture.failedFuture(overloaded());
        }
        Supplier<R> unlessLate = () -> {
            long waitedNanos = System.nanoTime() - arrivedNanos;
            if (waitedNanos >= maxWaitNanos
                    || (waitedNanos >= CHECKS_CLIENT_AFTER_NANOS && clientIsGone.getAsBoolean())) {
                throw overloaded();
            }
            return work.get();
        };
        return turns.hold(principal, threads, () -> start(principal, unlessLate))
                .toCompletableFuture();
    }

    private synchronized boolean admit(String principal) {
        return !threads.isShutdown() && waiting.tryTake(principal);
    }

    private synchronized <R> CompletableFuture<R> start(String principal, Supplier<R> work) {
        waiting.add(principal, -1);
        return threads.isShutdown()
                ? CompletableFuture.failedFuture(overloaded())
                : CompletableFuture.supplyAsync(work, threads);
    }

    private HttpError overloaded() {
        LimitRefusals.HTTP_CALLS.add();
        return HttpError.of(503, overloadMessage);
    }

    /** Interrupts the running calls and drops the queued ones. */
    @Override
    public synchronized void close() {
        threads.shutdownNow();
    }
}
