package io.ottla.actors.partition.readers;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The reads that bring one replica's records into the page cache, so that no event loop waits for its disk (safety rule R5). They run
 * one at a time: a file that hangs takes one thread. Thread-safe.
 */
public final class ReadAheads {
    /** The most reads that may be queued. About as many finished ones are remembered. */
    static final int MAX = 64;

    /** How long a range counts as cached after it was read. */
    static final long FRESH_MS = 10_000;

    /** After this time a failed read is retried, and the fetches that wait for a hanging read are woken. */
    static final long RETRY_MS = 1_000;

    private static final int MAX_LOOK_UPS = 1_000;
    private static final CompletableFuture<?> NO_LOOK_UP = CompletableFuture.completedFuture(true);

    private final LongSupplier nowMs;
    private final Map<Range, Read> reads = new LinkedHashMap<>();

    private CompletableFuture<?> lastLookUp = NO_LOOK_UP;
    private int lookUps;
    private long firstJobSinceMs;

    /** The head of the queue is running. */
    private final Queue<Job> jobs = new ArrayDeque<>(0);

    /** What a fetch asks for. */
    public record Range(long offset, int maxBytes, boolean committedOnly) {}

    /** What is known of a range. */
    public enum State {
        UNKNOWN,
        LOADING,
        CACHED,
        FAILED
    }

    /** Fetches wait for {@code ended} while it is loading. */
    private record Read(State state, long expiresMs, CompletableFuture<Boolean> ended) {}

    private record Job(Range range, BooleanSupplier work, Executor disk) {}

    public ReadAheads(LongSupplier nowMs) {
        this.nowMs = nowMs;
    }

    /** What is known of this range now. */
    public synchronized State state(Range range) {
        Read read = reads.get(range);
        return read == null || (read.state() != State.LOADING && nowMs.getAsLong() >= read.expiresMs())
                ? State.UNKNOWN
                : read.state();
    }

    /**
     * Queues a read of the range, unless one is under way.
     *
     * @param work reads it on a thread of {@code disk}, and returns whether that succeeded
     * @return completes when it is worth asking for the {@link #state} again
     */
    public CompletableFuture<Boolean> load(Range range, BooleanSupplier work, Executor disk) {
        Job job = new Job(range, work, disk);
        Read before;
        Read read;
        boolean first;
        synchronized (this) {
            Range awaited = jobs.size() < MAX || state(range) == State.LOADING
                    ? range
                    : jobs.element().range();
            before = reads.get(awaited);
            boolean loading = before != null && before.state() == State.LOADING;
            if (before != null && loading && nowMs.getAsLong() < before.expiresMs()) {
                return before.ended();
            }
            first = jobs.isEmpty();
            firstJobSinceMs = first ? nowMs.getAsLong() : firstJobSinceMs;
            if (!loading) {
                jobs.add(job);
            }
            read = note(awaited, State.LOADING, RETRY_MS);
        }
        // Wake the earlier waiters. Otherwise every fetch that ever waited for a hanging read would stay in memory.
        wake(before);
        if (first) {
            start(job);
        }
        return read.ended();
    }

    /** Whether a read has not returned for {@link #RETRY_MS}. */
    public synchronized boolean hangs() {
        return !jobs.isEmpty() && nowMs.getAsLong() - firstJobSinceMs >= RETRY_MS;
    }

    /** Runs a look-up on a thread of {@code disk}, after the earlier ones. Fails with {@link RejectedExecutionException} if too many wait. */
    public synchronized <T> CompletableFuture<T> lookUp(Supplier<T> work, Executor disk) {
        if (lookUps >= MAX_LOOK_UPS) {
            return CompletableFuture.failedFuture(
                    new RejectedExecutionException("too many look-ups wait for the disk"));
        }
        lookUps++;
        CompletableFuture<T> result = lastLookUp.handleAsync((earlier, failure) -> work.get(), disk);
        lastLookUp = result.handle((found, failure) -> lookUpEnded());
        return result;
    }

    private synchronized int lookUpEnded() {
        return --lookUps;
    }

    private Read note(Range range, State state, long forMs) {
        Read read = new Read(state, nowMs.getAsLong() + forMs, new CompletableFuture<>());
        reads.remove(range);
        reads.put(range, read);
        for (Iterator<Read> oldest = reads.values().iterator(); reads.size() > 2 * MAX; ) {
            if (oldest.next().state() != State.LOADING) {
                oldest.remove();
            }
        }
        return read;
    }

    private void start(Job job) {
        try {
            job.disk().execute(() -> {
                boolean succeeded = false;
                try {
                    succeeded = job.work().getAsBoolean();
                } finally {
                    ended(job, succeeded);
                }
            });
        } catch (RejectedExecutionException closing) {
            ended(job, false);
        }
    }

    private void ended(Job job, boolean succeeded) {
        Read before;
        Job next;
        synchronized (this) {
            before = reads.get(job.range());
            note(job.range(), succeeded ? State.CACHED : State.FAILED, succeeded ? FRESH_MS : RETRY_MS);
            jobs.remove();
            next = jobs.peek();
            firstJobSinceMs = nowMs.getAsLong();
        }
        if (next != null) {
            start(next);
        }
        wake(before);
    }

    private static void wake(@Nullable Read read) {
        if (read != null) {
            read.ended().complete(true);
        }
    }
}
