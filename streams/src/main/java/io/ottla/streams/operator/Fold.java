package io.ottla.streams.operator;

import java.util.Objects;
import org.apache.kafka.streams.kstream.Aggregator;
import org.apache.kafka.streams.kstream.Initializer;
import org.apache.kafka.streams.kstream.Merger;
import org.apache.kafka.streams.kstream.Reducer;
import org.apache.kafka.streams.processor.api.Record;
import org.jspecify.annotations.Nullable;

/** An aggregation function. Without an initializer, the first value starts the aggregate. */
public record Fold(
        @Nullable Initializer<Object> initializer,
        Aggregator<Object, Object, Object> adder,
        @Nullable Merger<Object, Object> merger) {
    /** Counts records. */
    public static final Fold COUNT = new Fold(
            () -> 0L, (key, value, count) -> (Long) count + 1, (key, first, second) -> (Long) first + (Long) second);

    /** The fold of {@code aggregate()}. Only sessions have a merger. */
    @SuppressWarnings("unchecked") // The topology is untyped once it is built.
    public static Fold of(Initializer<?> initializer, Aggregator<?, ?, ?> adder, @Nullable Merger<?, ?> merger) {
        return new Fold(
                (Initializer<Object>) Objects.requireNonNull(initializer, "initializer cannot be null"),
                (Aggregator<Object, Object, Object>) Objects.requireNonNull(adder, "adder cannot be null"),
                (Merger<Object, Object>) merger);
    }

    /** The fold of {@code reduce()}. */
    @SuppressWarnings("unchecked") // The topology is untyped once it is built.
    public static Fold reducing(Reducer<?> reducer) {
        var plain = (Reducer<Object>) Objects.requireNonNull(reducer, "reducer cannot be null");
        Merger<Object, Object> merge = (key, first, second) -> first == null ? second : plain.apply(first, second);
        return new Fold(null, (key, value, sum) -> merge.apply(key, sum, value), merge);
    }

    @Nullable
    Object initial() {
        return initializer == null ? null : initializer.apply();
    }

    @Nullable
    Object orInitial(@Nullable Object sum) {
        return sum == null ? initial() : sum;
    }

    Object add(Record<Object, Object> record, @Nullable Object sum) {
        return adder.apply(record.key(), record.value(), sum);
    }
}
