package org.apache.kafka.streams.state;

import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.streams.processor.StateStore;

/** A store that keeps earlier values of a key for a history retention period. */
public interface VersionedKeyValueStore<K, V> extends StateStore {
    long PUT_RETURN_CODE_VALID_TO_UNDEFINED = -1L;

    long PUT_RETURN_CODE_NOT_PUT = Long.MIN_VALUE;

    /** Returns the timestamp of the next newer version, or one of the two codes. */
    long put(K key, V value, long timestamp);

    VersionedRecord<V> delete(K key, long timestamp);

    VersionedRecord<V> get(K key);

    VersionedRecord<V> get(K key, long asOf);

    /** A view for queries. At {@code READ_COMMITTED} it lacks the writes that wait in a cache or a transaction. */
    default VersionedKeyValueStore<K, V> readOnly(IsolationLevel level) {
        return this;
    }
}
