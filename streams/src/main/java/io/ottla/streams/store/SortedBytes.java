package io.ottla.streams.store;

import io.ottla.streams.metrics.MetricGroup;
import java.util.function.Consumer;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.processor.StateStoreContext;
import org.jspecify.annotations.Nullable;

/** A thread-safe sorted map of bytes, on which every built-in store rests. */
interface SortedBytes extends ByteReads {
    default void open(String name, StateStoreContext context, StoreLayout layout) {}

    /** A null value deletes. */
    void put(byte[] key, byte @Nullable [] value);

    /** The first entry of a range, or null. */
    default @Nullable KeyValue<byte[], byte[]> first(byte[] from, byte @Nullable [] until) {
        try (var entries = scan(from, until, false)) {
            return entries.hasNext() ? entries.next() : null;
        }
    }

    void deleteRange(byte[] from, byte[] until);

    /** Runs writes that need not be readable before the last is done. The caller excludes other writers. */
    default void batch(Runnable writes) {
        writes.run();
    }

    /** Visits the keys whose writes have not reached the lowest layer. */
    default void forEachWaitingKey(byte[] from, byte @Nullable [] until, Consumer<byte[]> action) {}

    long size();

    boolean persistent();

    default void flush() {}

    void close();

    /** Names the group for the metrics of the storage engine. Call before opening. */
    default void reportTo(MetricGroup debug) {}
}
