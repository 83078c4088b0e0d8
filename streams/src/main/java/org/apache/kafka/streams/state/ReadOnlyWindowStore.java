package org.apache.kafka.streams.state;

import java.time.Instant;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.streams.kstream.Windowed;

/** Reads windows by key and start time. Bounds are included. */
public interface ReadOnlyWindowStore<K, V> {
    V fetch(K key, long windowStart);

    WindowStoreIterator<V> fetch(K key, Instant from, Instant to);

    KeyValueIterator<Windowed<K>, V> fetch(K keyFrom, K keyTo, Instant from, Instant to);

    KeyValueIterator<Windowed<K>, V> fetchAll(Instant from, Instant to);

    default WindowStoreIterator<V> backwardFetch(K key, Instant from, Instant to) {
        throw new UnsupportedOperationException("This store does not support the operation");
    }

    default KeyValueIterator<Windowed<K>, V> backwardFetch(K keyFrom, K keyTo, Instant from, Instant to) {
        throw new UnsupportedOperationException("This store does not support the operation");
    }

    default KeyValueIterator<Windowed<K>, V> backwardFetchAll(Instant from, Instant to) {
        throw new UnsupportedOperationException("This store does not support the operation");
    }

    KeyValueIterator<Windowed<K>, V> all();

    default KeyValueIterator<Windowed<K>, V> backwardAll() {
        throw new UnsupportedOperationException("This store does not support the operation");
    }

    /** A view for queries. At {@code READ_COMMITTED} it lacks the writes that wait in a cache or a transaction. */
    default ReadOnlyWindowStore<K, V> readOnly(IsolationLevel level) {
        return this;
    }
}
