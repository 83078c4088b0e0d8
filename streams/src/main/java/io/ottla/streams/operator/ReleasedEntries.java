package io.ottla.streams.operator;

import io.ottla.streams.task.Origin;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.processor.RecordContext;
import org.apache.kafka.streams.state.KeyValueStore;

/**
 * Deletes the entries that have left the buffer of a join. Under at least once that waits for the next commit: their
 * inputs are committed already, so a kill would lose those whose results are still in a cache or in the producer.
 */
final class ReleasedEntries {
    /** With so many entries, a commit is requested. */
    private static final int MAX_ENTRIES = 50_000;

    private final OperatorContext context;
    private final KeyValueStore<Bytes, byte[]> store;

    /** The keys, each with the time of the record that made it leave. */
    private final Map<Bytes, Long> left = new LinkedHashMap<>();

    ReleasedEntries(OperatorContext context, KeyValueStore<Bytes, byte[]> store) {
        this.context = context;
        this.store = store;
    }

    void add(Bytes key) {
        if (!context.task().keepsUncommittedWrites()) {
            store.put(key, null);
            return;
        }
        if (left.isEmpty()) {
            context.task().afterResults(this::deleteAll);
        }
        RecordContext cause = context.task().recordContext();
        left.put(key, cause == null ? 0 : cause.timestamp());
        if (left.size() >= MAX_ENTRIES) {
            context.api().commit();
        }
    }

    /** Whether the store still has an entry that has left. */
    boolean contains(Bytes key) {
        return left.containsKey(key);
    }

    /** Call before a key is used again. */
    void deleteNow(Bytes key) {
        if (left.remove(key) != null) {
            store.put(key, null);
        }
    }

    private void deleteAll() {
        left.forEach((key, time) -> context.task().runWith(Origin.at(time), () -> store.put(key, null)));
        left.clear();
    }
}
