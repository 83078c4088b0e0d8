package org.apache.kafka.streams.query;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.state.KeyValueIterator;

/** Asks a session store for one key, or a window store for a time range. */
public class WindowRangeQuery<K, V> implements Query<KeyValueIterator<Windowed<K>, V>> {
    private final K key;
    private final Instant from;
    private final Instant to;

    private WindowRangeQuery(K key, Instant from, Instant to) {
        this.key = key;
        this.from = from;
        this.to = to;
    }

    public static <K, V> WindowRangeQuery<K, V> withKey(K key) {
        return new WindowRangeQuery<>(Objects.requireNonNull(key, "key cannot be null"), null, null);
    }

    public static <K, V> WindowRangeQuery<K, V> withWindowStartRange(Instant from, Instant to) {
        return new WindowRangeQuery<>(
                null,
                Objects.requireNonNull(from, "from cannot be null"),
                Objects.requireNonNull(to, "to cannot be null"));
    }

    public Optional<K> getKey() {
        return Optional.ofNullable(key);
    }

    public Optional<Instant> getTimeFrom() {
        return Optional.ofNullable(from);
    }

    public Optional<Instant> getTimeTo() {
        return Optional.ofNullable(to);
    }

    @Override
    public String toString() {
        return "WindowRangeQuery{key=" + key + ", from=" + from + ", to=" + to + "}";
    }
}
