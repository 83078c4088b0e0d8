package io.ottla.testkit;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Runs blocking tasks in parallel. */
final class Parallel {
    private static final long LOOK_EVERY_MS = 100;

    private Parallel() {}

    /**
     * Runs all of them, each on a thread of its own, to their end; throws the failure that came first.
     *
     * @param afterFailure runs again and again from the first failure on: the others may be waiting for the one that failed
     */
    static void run(List<Runnable> all, Runnable afterFailure) {
        AtomicReference<@Nullable RuntimeException> first = new AtomicReference<>();
        CompletableFuture<Void> done = CompletableFuture.allOf(all.stream()
                .map(one -> CompletableFuture.runAsync(
                        () -> run(one, first), work -> new Thread(work, "ottla-testkit").start()))
                .toArray(CompletableFuture[]::new));
        while (!isDone(done)) {
            if (first.get() != null) {
                afterFailure.run();
            }
        }
        RuntimeException failure = first.get();
        if (failure != null) {
            throw failure;
        }
    }

    private static void run(Runnable one, AtomicReference<@Nullable RuntimeException> first) {
        try {
            one.run();
        } catch (RuntimeException failure) {
            first.compareAndSet(null, failure);
        }
    }

    /** Waits a moment for it. */
    private static boolean isDone(CompletableFuture<Void> all) {
        try {
            all.get(LOOK_EVERY_MS, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException notYet) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("a broker failed", e.getCause());
        }
    }
}
