package io.ottla.clients;

import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Completes stages when a reader has passed their offsets. Callers that wait for one offset share an entry. Thread-safe. */
final class OffsetBarrier {
    private final NavigableMap<Long, CompletableFuture<Void>> waiting = new TreeMap<>();
    private final Duration timeout;
    private long position;

    /** A barrier at offset 0. */
    OffsetBarrier(Duration timeout) {
        this.timeout = timeout;
    }

    /** Completes when all records below the offset were read; fails after the timeout. */
    synchronized CompletionStage<Void> reached(long offset) {
        if (position >= offset) {
            return CompletableFuture.completedFuture(null);
        }
        waiting.values().removeIf(CompletableFuture::isDone);
        return waiting.computeIfAbsent(
                offset, _ -> new CompletableFuture<Void>().orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS));
    }

    /** Blocks until all records below the offset were read. Returns false if the reader makes no progress for the timeout. */
    boolean await(long offset) {
        while (true) {
            long before = position();
            if (KafkaResults.result(
                    reached(offset).handle((done, timedOut) -> timedOut == null).toCompletableFuture())) {
                return true;
            }
            if (position() <= before) {
                return false;
            }
        }
    }

    private synchronized long position() {
        return position;
    }

    /** Sets the reader's next offset. */
    void moveTo(long next) {
        List<CompletableFuture<Void>> passed;
        synchronized (this) {
            position = next;
            passed = List.copyOf(waiting.headMap(next, true).values());
            waiting.headMap(next, true).clear();
        }
        passed.forEach(stage -> stage.complete(null));
    }
}
