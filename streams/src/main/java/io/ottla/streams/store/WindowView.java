package io.ottla.streams.store;

import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.ReadOnlyWindowStore;
import org.apache.kafka.streams.state.WindowStoreIterator;
import org.jspecify.annotations.Nullable;

/** Reads all local partitions of a window store. */
public final class WindowView<K, V> extends PartitionsView<ReadOnlyWindowStore<K, V>, V>
        implements ReadOnlyWindowStore<K, V> {
    /** Shows the values of the partitions in the given format, which must not be richer than theirs. */
    public WindowView(Supplier<List<ReadOnlyWindowStore<K, V>>> partitions, ValueFormat shown, IsolationLevel level) {
        super(partitions, shown, store -> store.readOnly(level));
    }

    @Override
    public ReadOnlyWindowStore<K, V> readOnly(IsolationLevel level) {
        return new WindowView<>(partitions, shown, level);
    }

    @Override
    public @Nullable V fetch(K key, long start) {
        return first(store -> store.fetch(key, start));
    }

    @Override
    public WindowStoreIterator<V> fetch(K key, Instant from, Instant to) {
        return Cursor.byTime(each(store -> store.fetch(key, from, to)));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> fetch(K keyFrom, K keyTo, Instant from, Instant to) {
        return each(store -> store.fetch(keyFrom, keyTo, from, to));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> fetchAll(Instant from, Instant to) {
        return each(store -> store.fetchAll(from, to));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> all() {
        return each(store -> store.all());
    }

    @Override
    public WindowStoreIterator<V> backwardFetch(K key, Instant from, Instant to) {
        return Cursor.byTime(each(store -> store.backwardFetch(key, from, to)));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFetch(K keyFrom, K keyTo, Instant from, Instant to) {
        return each(store -> store.backwardFetch(keyFrom, keyTo, from, to));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFetchAll(Instant from, Instant to) {
        return each(store -> store.backwardFetchAll(from, to));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardAll() {
        return each(store -> store.backwardAll());
    }
}
