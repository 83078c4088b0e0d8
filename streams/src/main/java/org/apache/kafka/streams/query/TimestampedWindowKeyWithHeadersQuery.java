package org.apache.kafka.streams.query;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.state.ReadOnlyRecordIterator;

/** Asks a window store with headers for the records of one key whose windows start in a time range. */
public final class TimestampedWindowKeyWithHeadersQuery<K, V> implements Query<ReadOnlyRecordIterator<Windowed<K>, V>> {
    private final WindowKeyQuery<K, V> windows;

    private TimestampedWindowKeyWithHeadersQuery(WindowKeyQuery<K, V> windows) {
        this.windows = windows;
    }

    public static <K, V> TimestampedWindowKeyWithHeadersQuery<K, V> withKeyAndWindowStartRange(
            K key, Instant from, Instant to) {
        return new TimestampedWindowKeyWithHeadersQuery<>(
                WindowKeyQuery.withKeyAndWindowStartRange(Objects.requireNonNull(key, "key cannot be null"), from, to));
    }

    public K key() {
        return windows.getKey();
    }

    public Optional<Instant> timeFrom() {
        return windows.getTimeFrom();
    }

    public Optional<Instant> timeTo() {
        return windows.getTimeTo();
    }

    @Override
    public String toString() {
        return windows + " with headers";
    }
}
