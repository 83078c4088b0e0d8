package io.ottla.streams.task;

import io.ottla.streams.store.BuiltInStore;
import java.util.List;
import java.util.Map;
import org.apache.kafka.streams.processor.StateStore;

/** The transactions of a task's stores (KIP-892). Without {@code enable.transactional.statestores} it does nothing. */
public final class StoreTransactions {
    private final TaskContext context;
    private final boolean enabled;

    StoreTransactions(TaskContext context, boolean enabled) {
        this.context = context;
        this.enabled = enabled;
    }

    /** Whether the application has asked for them. */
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
                .filter(named -> !(named.getValue() instanceof BuiltInStore own && own.canBeTransactional())
                        || context.changelogTopic(named.getKey()) == null)
                .map(Map.Entry::getKey)
                .toList();
    }
}
