package io.ottla.http.rest.kafka;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Names the topics whose writes stand still. It holds a topic only while that is written to, and needs no timer for each
 * write. Thread-safe.
 */
final class WaitingWrites {
    private final ConcurrentMap<String, CompletableFuture<?>> latest = new ConcurrentHashMap<>();
    private final Executor later;
    private final Consumer<String> standsStill;

    /** {@code later} runs a task after the time that a write may take. */
    WaitingWrites(Executor later, Consumer<String> standsStill) {
        this.later = later;
        this.standsStill = standsStill;
    }

    /** Notes a write that begins. */
    void add(String topic, CompletableFuture<?> write) {
        if (latest.put(topic, write) == null) {
            watch(topic, write);
        }
    }

    private void watch(String topic, CompletableFuture<?> write) {
        later.execute(() -> {
            boolean waits = !write.isDone();
            CompletableFuture<?> next =
                    latest.computeIfPresent(topic, (name, last) -> !waits && last.isDone() ? null : last);
            if (next != null) {
                watch(topic, waits ? write : next);
            }
            if (waits) {
                standsStill.accept(topic);
            }
        });
    }
}
