package io.ottla.protocol.net;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Queues credential checks by client address and serves the addresses in turn, so that one cannot starve the others.
 * Addresses with failed checks also wait for the {@link FailureBudget}. Thread-safe.
 */
public final class LoginChecks {
    static final int MAX_QUEUED = 4096;
    static final int MAX_QUEUED_PER_ADDRESS = MAX_QUEUED / 2;

    private final Executor executor;
    private final LongSupplier nanoTime;
    private final FailureBudget budget;
    private final Map<Object, Deque<Runnable>> queues = new LinkedHashMap<>();

    /** The executor gets one task for each check, and bounds their total. Its thread may be blocked. */
    public LoginChecks(Executor executor) {
        this(executor, System::nanoTime);
    }

    LoginChecks(Executor executor, LongSupplier nanoTime) {
        this.executor = executor;
        this.nanoTime = nanoTime;
        this.budget = new FailureBudget(nanoTime.getAsLong());
    }

    /**
     * Queues a check, which returns false if it has refused the credentials.
     *
     * @throws RejectedExecutionException if too many checks are queued
     */
    public synchronized void submit(Object address, BooleanSupplier check) {
        Deque<Runnable> queue = queues.computeIfAbsent(address, _ -> new ArrayDeque<>());
        if (queue.size() >= MAX_QUEUED_PER_ADDRESS) {
            throw new RejectedExecutionException("too many logins from " + address);
        }
        queue.addLast(() -> run(address, check));
        notifyAll();
        try {
            executor.execute(() -> next().run());
        } catch (RejectedExecutionException full) {
            queue.removeLast();
            if (queue.isEmpty()) {
                queues.remove(address);
            }
            throw full;
        }
    }

    private void run(Object address, BooleanSupplier check) {
        long beganNanos = nanoTime.getAsLong();
        boolean failed = !check.getAsBoolean();
        long nowNanos = nanoTime.getAsLong();
        synchronized (this) {
            budget.record(address, failed, nowNanos - beganNanos, nowNanos);
        }
    }

    private synchronized Object awaitTurn() {
        while (true) {
            long nowNanos = nanoTime.getAsLong();
            long waitNanos = 0;
            for (Object address : queues.keySet()) {
                waitNanos = budget.waitNanos(address, nowNanos);
                if (waitNanos == 0) {
                    return address;
                }
            }
            try {
                TimeUnit.NANOSECONDS.timedWait(this, waitNanos);
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
                return queues.keySet().iterator().next();
            }
        }
    }

    private synchronized Runnable next() {
        Object address = awaitTurn();
        Deque<Runnable> queue = Objects.requireNonNull(queues.remove(address));
        Runnable check = queue.removeFirst();
        if (!queue.isEmpty()) {
            queues.put(address, queue);
        }
        return check;
    }

    void close() {
        if (executor instanceof ExecutorService threads) {
            threads.shutdown();
        }
    }
}
