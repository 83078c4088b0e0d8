package io.ottla.storage.disk;

import java.util.Collection;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Works through many files at once while a log directory is opened, because a volume serves many calls in the time of one. */
public final class SideBySide {
    private SideBySide() {}

    /** Uses at most so many threads, the caller's among them. All have ended when it returns, or throws the first failure. */
    public static <T> void forEach(Collection<T> items, int threads, Consumer<T> work) {
        Queue<T> left = new ConcurrentLinkedQueue<>(items);
        AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();
        Runnable worker = () -> {
            try {
                for (T item = left.poll(); item != null && failure.get() == null; item = left.poll()) {
                    work.accept(item);
                }
            } catch (RuntimeException failed) {
                failure.compareAndSet(null, failed);
            }
        };
        CompletableFuture<?>[] helpers = Stream.generate(
                        () -> CompletableFuture.runAsync(worker, task -> new Thread(task, "ottla-opening").start()))
                .limit(Math.max(0, Math.min(threads, items.size()) - 1))
                .toArray(CompletableFuture[]::new);
        try {
            worker.run();
        } finally {
            CompletableFuture.allOf(helpers).join();
        }
        RuntimeException failed = failure.get();
        if (failed != null) {
            throw failed;
        }
    }
}
