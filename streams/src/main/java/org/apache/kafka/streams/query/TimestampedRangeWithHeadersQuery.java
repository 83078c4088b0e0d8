package org.apache.kafka.streams.query;

import java.util.Optional;
import org.apache.kafka.streams.state.ReadOnlyRecordIterator;

/** Asks a store with headers for the records between two keys, both included. */
public final class TimestampedRangeWithHeadersQuery<K, V> implements Query<ReadOnlyRecordIterator<K, V>> {
    private final TimestampedRangeQuery<K, V> range;

    private TimestampedRangeWithHeadersQuery(TimestampedRangeQuery<K, V> range) {
        this.range = range;
    }

    public static <K, V> TimestampedRangeWithHeadersQuery<K, V> withRange(K lower, K upper) {
        return new TimestampedRangeWithHeadersQuery<>(TimestampedRangeQuery.withRange(lower, upper));
    }

    public static <K, V> TimestampedRangeWithHeadersQuery<K, V> withLowerBound(K lower) {
        return withRange(lower, null);
    }

    public static <K, V> TimestampedRangeWithHeadersQuery<K, V> withUpperBound(K upper) {
        return withRange(null, upper);
    }

    public static <K, V> TimestampedRangeWithHeadersQuery<K, V> withNoBounds() {
        return withRange(null, null);
    }

    public TimestampedRangeWithHeadersQuery<K, V> withAscendingKeys() {
        return new TimestampedRangeWithHeadersQuery<>(range.withAscendingKeys());
    }

    public TimestampedRangeWithHeadersQuery<K, V> withDescendingKeys() {
        return new TimestampedRangeWithHeadersQuery<>(range.withDescendingKeys());
    }

    public Optional<K> lowerBound() {
        return range.lowerBound();
    }

    public Optional<K> upperBound() {
        return range.upperBound();
    }

    public ResultOrder resultOrder() {
        return range.resultOrder();
    }
}
