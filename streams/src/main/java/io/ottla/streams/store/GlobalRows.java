package io.ottla.streams.store;

import java.util.function.BiConsumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.streams.processor.StateStore;
import org.jspecify.annotations.Nullable;

/** Reads a global table. It holds the bytes of its topic, so a row may be one that no deserializer has accepted. */
public final class GlobalRows {
    private GlobalRows() {}

    /** The row of a key in the store's format, or null. A row that cannot be read goes to the callback, and counts as absent. */
    @SuppressWarnings("unchecked") // The DSL has built the store for this table.
    public static @Nullable Object get(
            StateStore table, Object key, BiConsumer<ConsumerRecord<byte[], byte[]>, Exception> unreadable) {
        return ((TypedKeyValueStore<Object, Object>) table).get(key, unreadable);
    }
}
