package io.ottla.streams.task;

import io.ottla.streams.store.BuiltInStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.streams.processor.StateStore;

/** The transactions of a task's stores (KIP-892). With {@code enable.transactional.statestores=false} only {@link #rollBack} has an effect. */
public final class StoreTransactions {
    private final TaskContext context;
    private final boolean enabled;

    StoreTransactions(TaskContext context, boolean enabled) {
        this.context = context;
        this.enabled = enabled;
    }

    /** False for global stores, and where the application has switched them off. */
    public boolean enabled() {
        return enabled;
    }

    void begin() {
        if (enabled) {
            context.builtIn.forEach(BuiltInStore::beginTransactions);
        }
    }

    /** Applies the writes that wait. Call it when the brokers have committed them. */
    public void commit() {
        context.builtIn.forEach(BuiltInStore::commitTransaction);
    }

    /** Commits, and lets later writes through, such as those of a restore. */
    public void end() {
        context.builtIn.forEach(BuiltInStore::endTransactions);
    }

    /**
     * Call it before a task closes without its commit. A write that reached the files but not the changelog might never be logged: a
     * replay does not delete again what is gone.
     */
    public void rollBack() {
        context.unwrapped.forEach((name, store) -> {
            if (context.changelogTopic(name) != null) {
                store.dropUnflushedWrites();
            }
        });
    }

    /** Names the last changelog record of a store's transaction, before that is applied. */
    public void noteLastOffset(String store, long offset) {
        unwrapped(store).ifPresent(own -> own.noteLastOffset(offset));
    }

    /** The last changelog record that a store's files are known to hold, or -1. */
    public long lastNotedOffset(String store) {
        return unwrapped(store).map(BuiltInStore::lastNotedOffset).orElse(-1L);
    }

    private Optional<BuiltInStore> unwrapped(String store) {
        return Optional.ofNullable(context.unwrapped.get(store));
    }

    /** The heap of the writes that wait. */
    public long uncommittedBytes() {
        long bytes = 0;
        if (enabled) {
            for (StateStore store : context.builtIn) {
                bytes += store.approximateNumUncommittedBytes();
            }
            for (StateStore store : context.foreign.values()) {
                bytes += store.approximateNumUncommittedBytes();
            }
        }
        return bytes;
    }

    /**
     * The stores whose files a replay of the changelogs cannot bring to the last commit after a crash. They are the application's own,
     * or have no changelog.
     */
    public List<String> storesWithUnsafeFiles() {
        return context.stores.entrySet().stream()
                .filter(named -> named.getValue().persistent())
                .filter(named -> unwrapped(named.getKey())
                                .filter(BuiltInStore::canBeTransactional)
                                .isEmpty()
                        || context.changelogTopic(named.getKey()) == null)
                .map(Map.Entry::getKey)
                .toList();
    }
}
