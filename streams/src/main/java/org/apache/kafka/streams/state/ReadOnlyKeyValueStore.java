package org.apache.kafka.streams.state;

import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.serialization.Serializer;

/** Reads by key, in the order of the serialized keys. Bounds are included; a null bound is open. */
public interface ReadOnlyKeyValueStore<K, V> {
    V get(K key);

    KeyValueIterator<K, V> range(K from, K to);

    KeyValueIterator<K, V> all();

    long approximateNumEntries();

    default KeyValueIterator<K, V> reverseRange(K from, K to) {
        throw new UnsupportedOperationException("This store does not support the operation");
    }

    default KeyValueIterator<K, V> reverseAll() {
        throw new UnsupportedOperationException("This store does not support the operation");
    }

    default <PS extends Serializer<P>, P> KeyValueIterator<K, V> prefixScan(P prefix, PS serializer) {
        throw new UnsupportedOperationException("This store does not support the operation");
    }

    /** A view for queries. At {@code READ_COMMITTED} it lacks the writes that wait in a cache or a transaction. */
    default ReadOnlyKeyValueStore<K, V> readOnly(IsolationLevel level) {
        return this;
    }
}
