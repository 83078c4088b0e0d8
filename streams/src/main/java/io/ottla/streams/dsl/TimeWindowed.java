package io.ottla.streams.dsl;

import io.ottla.streams.operator.Fold;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.kstream.Aggregator;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.Initializer;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.kstream.Reducer;
import org.apache.kafka.streams.kstream.TimeWindowedKStream;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.state.WindowStore;

/** A grouped stream in time windows. */
final class TimeWindowed<K, V> implements TimeWindowedKStream<K, V> {
    private final GroupedStream<K, V> group;
    private Windowing windowing;

    TimeWindowed(GroupedStream<K, V> group, Windowing windowing) {
        this.group = group;
        this.windowing = windowing;
    }

    @Override
    public TimeWindowedKStream<K, V> emitStrategy(EmitStrategy emit) {
        windowing = new Windowing(windowing.windows(), Dsl.given(emit, "emitStrategy"));
        return this;
    }

    @Override
    public KTable<Windowed<K>, Long> count(Named named, Materialized<K, Long, WindowStore<Bytes, byte[]>> store) {
        return group.fold(windowing, Fold.COUNT, named, store);
    }

    @Override
    public KTable<Windowed<K>, V> reduce(
            Reducer<V> reducer, Named named, Materialized<K, V, WindowStore<Bytes, byte[]>> store) {
        return group.fold(windowing, Fold.reducing(reducer), named, store);
    }

    @Override
    public <A> KTable<Windowed<K>, A> aggregate(
            Initializer<A> first,
            Aggregator<? super K, ? super V, A> adder,
            Named named,
            Materialized<K, A, WindowStore<Bytes, byte[]>> store) {
        return group.fold(windowing, Fold.of(first, adder, null), named, store);
    }
}
