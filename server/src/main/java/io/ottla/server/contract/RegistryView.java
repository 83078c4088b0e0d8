package io.ottla.server.contract;

import io.ottla.registry.SchemaRegistry;
import io.ottla.registry.state.RegistryImage;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The node's registry as the checks see it. The registry is created at the first need, whatever the node's roles are. Thread-safe. */
final class RegistryView {
    private final Supplier<SchemaRegistry> create;
    private volatile @Nullable SchemaRegistry registry;
    private volatile @Nullable KnownSchemas known;
    private boolean reading;
    private @Nullable CompletableFuture<Boolean> next;

    RegistryView(Supplier<SchemaRegistry> create) {
        this.create = create;
    }

    /** What the node has read so far; null if no check has looked at that yet. For event loops. */
    @Nullable
    KnownSchemas peek() {
        SchemaRegistry begun = registry;
        KnownSchemas last = known;
        return begun != null && last != null && last.isOf(begun.seen()) ? last : null;
    }

    /** What the node has read so far. */
    KnownSchemas known() {
        RegistryImage image = registry().seen();
        KnownSchemas last = known;
        if (last == null || !last.isOf(image)) {
            last = new KnownSchemas(image, registry().schemas());
            known = last;
        }
        return last;
    }

    private SchemaRegistry registry() {
        SchemaRegistry begun = registry;
        return begun == null ? begin() : begun;
    }

    private synchronized SchemaRegistry begin() {
        SchemaRegistry begun = registry;
        if (begun == null) {
            begun = create.get();
            registry = begun;
        }
        return begun;
    }

    /** Closes a registry that nobody else uses, if it was created. */
    void closeRegistry() {
        Optional.ofNullable(registry).ifPresent(SchemaRegistry::close);
    }

    /** Reads all that was registered before this call, and tells whether it could. Callers share reads, so they cannot flood the registry. */
    CompletableFuture<Boolean> catchUp() {
        CompletableFuture<Boolean> mine;
        synchronized (this) {
            mine = next == null ? new CompletableFuture<>() : next;
            if (reading) {
                next = mine;
                return mine.copy();
            }
            reading = true;
        }
        read(mine);
        return mine.copy();
    }

    private void read(CompletableFuture<Boolean> result) {
        var _ = CompletableFuture.completedFuture(true)
                .thenCompose(begin -> registry().read(image -> true))
                .whenComplete((outcome, failure) -> {
                    result.complete(failure == null);
                    CompletableFuture<Boolean> waiting = takeNext();
                    if (waiting != null) {
                        read(waiting);
                    }
                });
    }

    private synchronized @Nullable CompletableFuture<Boolean> takeNext() {
        CompletableFuture<Boolean> waiting = next;
        next = null;
        reading = waiting != null;
        return waiting;
    }
}
