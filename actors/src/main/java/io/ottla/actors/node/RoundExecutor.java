package io.ottla.actors.node;

import io.ottla.actors.partition.PartitionActor;
import io.ottla.actors.reply.WakeUps;
import io.ottla.storage.disk.DiskWatch;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the partition actors of one log directory in rounds. One thread runs all waiting actors in order, and then performs their
 * {@link WakeUps}. A pool of the JDK would wake a thread for each actor, which costs more than a small append.
 *
 * <p>Another thread joins when a round ends with actors still waiting, or when an actor arrives and no thread has made progress for the
 * length of a round. The queue holds each actor's mailbox at most once. Thread-safe.
 */
final class RoundExecutor extends AbstractExecutorService {
    /** The longest round, unless a single task takes longer. */
    static final long ROUND_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    /** Shared by the threads, so that one can perform the wake-ups of another that is blocked on the disk. */
    private final WakeUps wakeUps = new WakeUps();
    /** Has bit n set while worker n runs or has been told to. */
    private final AtomicLong awake = new AtomicLong();

    private final List<Worker> workers;
    private final ThreadFactory threads;
    private final LongSupplier nanoTime;
    private final Runnable wakeIfNeeded = this::wakeIfNeeded;
    private volatile long progressNanos;
    private volatile boolean shutDown;

    /** Threads start when they are first needed. More than 64 are never used. */
    RoundExecutor(int maxThreads, ThreadFactory threads, LongSupplier nanoTime) {
        this.threads = threads;
        this.nanoTime = nanoTime;
        this.workers = IntStream.range(0, Math.min(maxThreads, Long.SIZE))
                .mapToObj(number -> new Worker(1L << number))
                .toList();
    }

    @Override
    public void execute(Runnable task) {
        if (PartitionActor.handOn(task)) {
            return;
        }
        boolean isLate = shutDown;
        if (!isLate) {
            tasks.add(task);
        }
        // A shutdown may come between the check and the add, and end the last worker.
        if (isLate || (shutDown && tasks.remove(task))) {
            throw new RejectedExecutionException("the log directory's dispatcher is shut down");
        }
        WakeUps.soon(wakeIfNeeded);
    }

    private void wakeIfNeeded() {
        if (!tasks.isEmpty() && standsStill()) {
            wakeAnother();
        }
    }

    /**
     * Takes over what a blocked thread has left behind: waiting actors, and the wake-ups of its round. Call it regularly, because the
     * clients that wait for these may send nothing more.
     */
    void rescue() {
        boolean isLeft = !tasks.isEmpty() || wakeUps.areOwed();
        if (isLeft && standsStill() && !wakeAnother()) {
            wakeUps.flush();
        }
    }

    private boolean standsStill() {
        return awake.get() == 0 || nanoTime.getAsLong() - progressNanos >= ROUND_NANOS;
    }

    /** Takes the sleeping worker with the lowest number, whose caches are warm. Returns false if none sleeps. */
    private boolean wakeAnother() {
        int number = Long.numberOfTrailingZeros(~awake.get());
        if (number < workers.size() && workers.get(number).markAwake()) {
            progressNanos = nanoTime.getAsLong();
            workers.get(number).wake();
        }
        return number < workers.size();
    }

    private void runRounds() {
        long beganNanos = nanoTime.getAsLong();
        progressNanos = beganNanos;
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            wakeUps.collect(task);
            // An interrupt that a task has left would close the next segment file that this thread uses.
            Thread.interrupted();
            long nowNanos = nanoTime.getAsLong();
            progressNanos = nowNanos;
            if (nowNanos - beganNanos >= ROUND_NANOS) {
                beganNanos = nowNanos;
                wakeUps.flush();
                if (!tasks.isEmpty()) {
                    wakeAnother();
                }
            }
        }
        wakeUps.flush();
    }

    @Override
    public void shutdown() {
        shutDown = true;
        workers.forEach(worker -> worker.signals.release());
    }

    /** Interrupts no thread: an interrupt would close a segment's file for all its users. */
    @Override
    public List<Runnable> shutdownNow() {
        shutdown();
        return List.of();
    }

    @Override
    public boolean isShutdown() {
        return shutDown;
    }

    @Override
    public boolean isTerminated() {
        return shutDown && workers.stream().map(worker -> worker.thread).noneMatch(one -> one != null && one.isAlive());
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + unit.toNanos(timeout);
        for (Worker worker : workers) {
            Thread thread = worker.thread;
            if (thread != null) {
                TimeUnit.NANOSECONDS.timedJoin(thread, deadlineNanos - System.nanoTime());
            }
        }
        return isTerminated();
    }

    private final class Worker implements Runnable {
        private final long bit;
        private final Semaphore signals = new Semaphore(0);
        private volatile @Nullable Thread thread;

        Worker(long bit) {
            this.bit = bit;
        }

        /** Returns false if it was marked already. */
        boolean markAwake() {
            return (awake.getAndUpdate(bits -> bits | bit) & bit) == 0;
        }

        /** Starts or signals the thread. Only the caller whose {@link #markAwake} returned true may call this. */
        void wake() {
            if (thread != null) {
                signals.release();
                return;
            }
            Thread started = threads.newThread(this);
            thread = started;
            try {
                started.start();
            } catch (OutOfMemoryError noThread) {
                thread = null;
                awake.updateAndGet(bits -> bits & ~bit);
                throw noThread;
            }
        }

        @Override
        public void run() {
            DiskWatch.clientsAwaitThisThread();
            while (true) {
                boolean isLast = shutDown;
                runOrReport();
                if (isLast && tasks.isEmpty()) {
                    return;
                }
                // Backdate the progress, because the workers that stay awake may all be blocked on the disk. A worker
                // that makes progress overwrites it.
                progressNanos = nanoTime.getAsLong() - ROUND_NANOS;
                awake.updateAndGet(bits -> bits & ~bit);
                if (!shutDown && (tasks.isEmpty() || !markAwake())) {
                    signals.acquireUninterruptibly();
                }
            }
        }

        /**
         * Reports a fatal error but keeps the thread alive. Akka's handler terminates the actor system, whose actors need this thread to
         * stop.
         */
        private void runOrReport() {
            try {
                runRounds();
            } catch (Throwable fatal) {
                wakeUps.flush();
                Thread self = Thread.currentThread();
                self.getUncaughtExceptionHandler().uncaughtException(self, fatal);
            }
        }
    }
}
