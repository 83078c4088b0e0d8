package org.apache.kafka.streams.query;

import java.util.Objects;
import org.apache.kafka.streams.processor.api.ReadOnlyRecord;

/** Asks a store with headers for the record of one key. */
public final class TimestampedKeyWithHeadersQuery<K, V> implements Query<ReadOnlyRecord<K, V>> {
    private final K key;
    private final boolean skipCache;

    private TimestampedKeyWithHeadersQuery(K key, boolean skipCache) {
        this.key = key;
        this.skipCache = skipCache;
    }

    public static <K, V> TimestampedKeyWithHeadersQuery<K, V> withKey(K key) {
        return new TimestampedKeyWithHeadersQuery<>(Objects.requireNonNull(key, "key cannot be null"), false);
    }

    public TimestampedKeyWithHeadersQuery<K, V> skipCache() {
        return new TimestampedKeyWithHeadersQuery<>(key, true);
    }

    public K key() {
        return key;
    }

    public boolean isSkipCache() {
        return skipCache;
    }
}
