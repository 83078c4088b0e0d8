package io.ottla.web.endpoint;

import io.ottla.limits.FairQueue;
import io.ottla.limits.LimitRefusals;
import io.ottla.limits.Shares;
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
    private static final long CHECKS_CLIENT_AFTER_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ExecutorService threads;
    private final String overloadMessage;
    private final long maxWaitNanos;
    private final FairQueue<Turn> queue = new FairQueue<>();
    private final Shares waiting;
    private final Shares running;

    private record Turn(String principal, Runnable work) {}

    /** A pool that refuses a call when this many are queued, or when it is closed. */
    public CallPool(String threadName, int size, int queued, String overloadMessage) {
        this(threadName, size, queued, overloadMessage, Duration.ofNanos(Long.MAX_VALUE));
    }

    /** A pool that also refuses a call that has waited too long, because its client has given up. */
    public CallPool(String threadName, int size, int queued, String overloadMessage, Duration maxWait) {
        this.overloadMessage = overloadMessage;
        maxWaitNanos = maxWait.toNanos();
        waiting = new Shares(queued);
        running = new Shares(size);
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
        try {
            return CompletableFuture.supplyAsync(
                    () -> {
                        long waitedNanos = System.nanoTime() - arrivedNanos;
                        if (waitedNanos >= maxWaitNanos
                                || (waitedNanos >= CHECKS_CLIENT_AFTER_NANOS && clientIsGone.getAsBoolean())) {
                            throw overloaded();
                        }
                        return work.get();
                    },
                    task -> enqueue(new Turn(principal, task)));
        } catch (HttpError full) {
            return CompletableFuture.failedFuture(full);
        }
    }

    private synchronized void enqueue(Turn turn) {
        if (threads.isShutdown() || !waiting.tryTake(turn.principal())) {
            throw overloaded();
        }
        queue.add(turn.principal(), turn);
        startTurns();
    }

    private synchronized void startTurns() {
        while (!threads.isShutdown()) {
            Turn turn = queue.poll(principal -> running.hasRoom(principal, 1));
            if (turn == null) {
                return;
            }
            waiting.add(turn.principal(), -1);
            running.add(turn.principal(), 1);
            threads.execute(() -> run(turn));
        }
    }

    private void run(Turn turn) {
        try {
            turn.work().run();
        } finally {
            synchronized (this) {
                running.add(turn.principal(), -1);
                startTurns();
            }
        }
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
