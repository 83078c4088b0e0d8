package io.ottla.streams.store;

import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.ReadOnlyKeyValueStore;
import org.jspecify.annotations.Nullable;

/** Reads all local partitions of a key-value store. */
public final class KeyValueView<K, V> extends PartitionsView<ReadOnlyKeyValueStore<K, V>, V>
        implements ReadOnlyKeyValueStore<K, V> {
    /** Shows the values of the partitions in the given format, which must not be richer than theirs. */
    public KeyValueView(
            Supplier<List<ReadOnlyKeyValueStore<K, V>>> partitions, ValueFormat shown, IsolationLevel level) {
        super(partitions, shown, store -> store.readOnly(level));
    }

    @Override
    public ReadOnlyKeyValueStore<K, V> readOnly(IsolationLevel level) {
        return new KeyValueView<>(partitions, shown, level);
    }

    @Override
    public @Nullable V get(K key) {
        return first(store -> store.get(key));
    }

    @Override
    public long approximateNumEntries() {
        return sum(store -> store.approximateNumEntries());
    }

    @Override
    public <S extends Serializer<P>, P> KeyValueIterator<K, V> prefixScan(P prefix, S serializer) {
        return each(store -> store.prefixScan(prefix, serializer));
    }

    @Override
    public KeyValueIterator<K, V> range(K from, K to) {
        return each(store -> store.range(from, to));
    }

    @Override
    public KeyValueIterator<K, V> reverseRange(K from, K to) {
        return each(store -> store.reverseRange(from, to));
    }

    @Override
    public KeyValueIterator<K, V> all() {
        return each(store -> store.all());
    }

    @Override
    public KeyValueIterator<K, V> reverseAll() {
        return each(store -> store.reverseAll());
    }
}
