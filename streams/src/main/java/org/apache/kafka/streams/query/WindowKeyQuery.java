package org.apache.kafka.streams.query;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.streams.state.WindowStoreIterator;

/** Asks for the windows of one key that start in a time range. */
public class WindowKeyQuery<K, V> implements Query<WindowStoreIterator<V>> {
    private final K key;
    private final Instant from;
    private final Instant to;

    private WindowKeyQuery(K key, Instant from, Instant to) {
        this.key = key;
        this.from = from;
        this.to = to;
    }

    public static <K, V> WindowKeyQuery<K, V> withKeyAndWindowStartRange(K key, Instant from, Instant to) {
        return new WindowKeyQuery<>(
                key,
                Objects.requireNonNull(from, "from cannot be null"),
                Objects.requireNonNull(to, "to cannot be null"));
    }

    public K getKey() {
        return key;
    }

    public Optional<Instant> getTimeFrom() {
        return Optional.ofNullable(from);
    }

    public Optional<Instant> getTimeTo() {
        return Optional.ofNullable(to);
    }

    @Override
    public String toString() {
        return "WindowKeyQuery{key=" + key + ", from=" + from + ", to=" + to + "}";
    }
}
