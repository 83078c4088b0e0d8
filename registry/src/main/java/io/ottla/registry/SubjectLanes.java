package io.ottla.registry;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Runs the work of one key in order, and that of different keys side by side. Its users bound what waits. Thread-safe. */
public final class SubjectLanes {
    /** What ends when the last work of each busy key has ended. */
    private final Map<Object, CompletableFuture<?>> ends = new ConcurrentHashMap<>();

    /** Starts work once the key's earlier work has ended, on the thread that ended it. So the work must return its stage at once. */
    public <T> CompletionStage<T> run(Object key, Supplier<CompletionStage<T>> work) {
        CompletableFuture<CompletableFuture<?>> before = new CompletableFuture<>();
        CompletableFuture<T> result = before.thenCompose(earlier -> earlier).thenCompose(_ -> work.get());
        CompletableFuture<?> end = result.handle((_, _) -> true);
        CompletableFuture<?> earlier = ends.put(key, end);
        var _ = end.thenRun(() -> ends.remove(key, end));
        before.complete(earlier == null ? CompletableFuture.completedFuture(true) : earlier);
        return result;
    }
}
