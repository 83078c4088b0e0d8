package io.ottla.streams.dsl;

import io.ottla.streams.operator.Fold;
import java.util.Objects;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.kstream.Aggregator;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.Initializer;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Merger;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.kstream.Reducer;
import org.apache.kafka.streams.kstream.SessionWindowedKStream;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.state.SessionStore;

/** A grouped stream in session windows. */
final class SessionWindowed<K, V> implements SessionWindowedKStream<K, V> {
    private final GroupedStream<K, V> group;
    private Windowing windowing;

    SessionWindowed(GroupedStream<K, V> group, Windowing windowing) {
        this.group = group;
        this.windowing = windowing;
    }

    @Override
    public SessionWindowedKStream<K, V> emitStrategy(EmitStrategy emit) {
        windowing = new Windowing(windowing.windows(), Dsl.given(emit, "emitStrategy"));
        return this;
    }

    @Override
    public KTable<Windowed<K>, Long> count(Named named, Materialized<K, Long, SessionStore<Bytes, byte[]>> store) {
        return group.fold(windowing, Fold.COUNT, named, store);
    }

    @Override
    public KTable<Windowed<K>, V> reduce(
            Reducer<V> reducer, Named named, Materialized<K, V, SessionStore<Bytes, byte[]>> store) {
        return group.fold(windowing, Fold.reducing(reducer), named, store);
    }

    @Override
    public <A> KTable<Windowed<K>, A> aggregate(
            Initializer<A> first,
            Aggregator<? super K, ? super V, A> adder,
            Merger<? super K, A> merger,
            Named named,
            Materialized<K, A, SessionStore<Bytes, byte[]>> store) {
        return group.fold(
                windowing,
                Fold.of(first, adder, Objects.requireNonNull(merger, "merger cannot be null")),
                named,
                store);
    }
}
