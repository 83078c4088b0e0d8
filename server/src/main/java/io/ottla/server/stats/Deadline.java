package io.ottla.server.stats;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** One time limit shared by any number of answers, so that the waits of a scrape do not add up. */
record Deadline(long endNanos) {
    static Deadline after(Duration timeout) {
        return new Deadline(System.nanoTime() + timeout.toNanos());
    }

    boolean hasPassed() {
        return System.nanoTime() - endNanos >= 0;
    }

    /** Blocks for the answer; empty if it fails or is late. An answer that is already there is returned even after the deadline. */
    <T> Optional<T> await(CompletionStage<T> answer) {
        try {
            return Optional.of(answer.toCompletableFuture().get(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS));
        } catch (ExecutionException | TimeoutException missing) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
