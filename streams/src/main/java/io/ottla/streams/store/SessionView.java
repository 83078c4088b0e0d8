package io.ottla.streams.store;

import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.ReadOnlySessionStore;
import org.jspecify.annotations.Nullable;

/** Reads all local partitions of a session store. */
public final class SessionView<K, V> extends PartitionsView<ReadOnlySessionStore<K, V>, V>
        implements ReadOnlySessionStore<K, V> {
    /** Shows the values of the partitions in the given format, which must not be richer than theirs. */
    public SessionView(Supplier<List<ReadOnlySessionStore<K, V>>> partitions, ValueFormat shown, IsolationLevel level) {
        super(partitions, shown, store -> store.readOnly(level));
    }

    @Override
    public ReadOnlySessionStore<K, V> readOnly(IsolationLevel level) {
        return new SessionView<>(partitions, shown, level);
    }

    @Override
    public @Nullable V fetchSession(K key, long start, long end) {
        return first(store -> store.fetchSession(key, start, end));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> fetch(K key) {
        return each(store -> store.fetch(key));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> fetch(K keyFrom, K keyTo) {
        return each(store -> store.fetch(keyFrom, keyTo));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFetch(K key) {
        return each(store -> store.backwardFetch(key));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFetch(K keyFrom, K keyTo) {
        return each(store -> store.backwardFetch(keyFrom, keyTo));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> findSessions(K key, long earliestEnd, long latestStart) {
        return each(store -> store.findSessions(key, earliestEnd, latestStart));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> findSessions(K keyFrom, K keyTo, long earliestEnd, long latestStart) {
        return each(store -> store.findSessions(keyFrom, keyTo, earliestEnd, latestStart));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFindSessions(K key, long earliestEnd, long latestStart) {
        return each(store -> store.backwardFindSessions(key, earliestEnd, latestStart));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFindSessions(
            K keyFrom, K keyTo, long earliestEnd, long latestStart) {
        return each(store -> store.backwardFindSessions(keyFrom, keyTo, earliestEnd, latestStart));
    }
}
