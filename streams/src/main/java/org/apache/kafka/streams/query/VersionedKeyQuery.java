package org.apache.kafka.streams.query;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.streams.state.VersionedRecord;

/** Asks for the latest version of a key, or the one valid at a given time. */
public final class VersionedKeyQuery<K, V> implements Query<VersionedRecord<V>> {
    private final K key;
    private final Instant asOf;

    private VersionedKeyQuery(K key, Instant asOf) {
        this.key = key;
        this.asOf = asOf;
    }

    public static <K, V> VersionedKeyQuery<K, V> withKey(K key) {
        return new VersionedKeyQuery<>(Objects.requireNonNull(key, "key cannot be null"), null);
    }

    public VersionedKeyQuery<K, V> asOf(Instant time) {
        return new VersionedKeyQuery<>(key, Objects.requireNonNull(time, "asOf cannot be null"));
    }

    public K key() {
        return key;
    }

    public Optional<Instant> asOfTimestamp() {
        return Optional.ofNullable(asOf);
    }
}
