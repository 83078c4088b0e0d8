package org.apache.kafka.streams.query;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.state.ReadOnlyRecordIterator;

/** Asks a store with headers for the windows that start in a time range, or for the sessions of one key. */
public final class TimestampedWindowRangeWithHeadersQuery<K, V>
        implements Query<ReadOnlyRecordIterator<Windowed<K>, V>> {
    private final WindowRangeQuery<K, V> range;

    private TimestampedWindowRangeWithHeadersQuery(WindowRangeQuery<K, V> range) {
        this.range = range;
    }

    /** For a window store. */
    public static <K, V> TimestampedWindowRangeWithHeadersQuery<K, V> withWindowStartRange(Instant from, Instant to) {
        return new TimestampedWindowRangeWithHeadersQuery<>(WindowRangeQuery.withWindowStartRange(
                Objects.requireNonNull(from, "from cannot be null"), Objects.requireNonNull(to, "to cannot be null")));
    }

    /** For a session store. */
    public static <K, V> TimestampedWindowRangeWithHeadersQuery<K, V> withKey(K key) {
        return new TimestampedWindowRangeWithHeadersQuery<>(
                WindowRangeQuery.withKey(Objects.requireNonNull(key, "key cannot be null")));
    }

    public Optional<K> key() {
        return range.getKey();
    }

    public Optional<Instant> timeFrom() {
        return range.getTimeFrom();
    }

    public Optional<Instant> timeTo() {
        return range.getTimeTo();
    }

    @Override
    public String toString() {
        return range + " with headers";
    }
}
