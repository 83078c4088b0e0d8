package io.ottla.streams.dsl;

import io.ottla.streams.dsl.options.MaterializedView;
import io.ottla.streams.operator.Fold;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.kstream.Aggregator;
import org.apache.kafka.streams.kstream.CogroupedKStream;
import org.apache.kafka.streams.kstream.Initializer;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.kstream.Reducer;
import org.apache.kafka.streams.kstream.SessionWindowedKStream;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.TimeWindowedKStream;
import org.apache.kafka.streams.kstream.Window;
import org.apache.kafka.streams.kstream.Windows;
import org.apache.kafka.streams.state.KeyValueStore;
import org.jspecify.annotations.Nullable;

/** A grouped stream. */
final class GroupedStream<K, V> implements KGroupedStream<K, V> {
    private @Nullable Step shared;
    private final DslStream<K, V> stream;
    private final @Nullable String groupName;

    GroupedStream(DslStream<K, V> stream, @Nullable String groupName) {
        this.stream = stream;
        this.groupName = groupName;
    }

    /** Aggregations share a repartition topic only if the user named it. */
    Step input(String store) {
        Step made = stream.keyed(Dsl.or(groupName, store), null, null);
        if (stream.rekeyed && groupName != null && shared != null) {
            stream.dsl.steps.remove(made);
            return stream.dsl.reuse(shared);
        }
        shared = made;
        return made;
    }

    DslStream<K, V> stream() {
        return stream;
    }

    <R, A> KTable<R, A> fold(Windowing windowing, Fold fold, Named named, Materialized<?, ?, ?> options) {
        Materialized<?, ?, ?> materialized = MaterializedView.given(options);
        Dsl dsl = stream.dsl;
        boolean reduce = fold.initializer() == null;
        boolean count = fold.equals(Fold.COUNT);
        String prefix = reduce ? "KSTREAM-REDUCE" : "KSTREAM-AGGREGATE";
        if (count
                && materialized != null
                && TableStore.nameOf(materialized) == null
                && !(windowing.windows() instanceof SlidingWindows)) {
            dsl.next(prefix);
        }
        TableStore store = new TableStore(
                dsl, materialized, prefix, stream.keys, count ? Serdes.Long() : reduce ? stream.values : null);
        DslTable<R, A> table = new DslTable<>(dsl, store, windowing);
        table.step = dsl.operator(
                dsl.name(named, prefix),
                context -> windowing.open(table.writer(context), fold, 0, table.step.suppressed),
                input(store.name()));
        table.step.graceMs = windowing.graceMs();
        table.materialize(table.step);
        return table;
    }

    @Override
    public KTable<K, Long> count(Named named, Materialized<K, Long, KeyValueStore<Bytes, byte[]>> store) {
        return fold(Windowing.NONE, Fold.COUNT, named, store);
    }

    @Override
    public KTable<K, V> reduce(
            Reducer<V> reducer, Named named, Materialized<K, V, KeyValueStore<Bytes, byte[]>> store) {
        return fold(Windowing.NONE, Fold.reducing(reducer), named, store);
    }

    @Override
    public <A> KTable<K, A> aggregate(
            Initializer<A> first,
            Aggregator<? super K, ? super V, A> adder,
            Named named,
            Materialized<K, A, KeyValueStore<Bytes, byte[]>> store) {
        return fold(Windowing.NONE, Fold.of(first, adder, null), named, store);
    }

    @Override
    public <A> CogroupedKStream<K, A> cogroup(Aggregator<? super K, ? super V, A> adder) {
        return new Cogroup<K, A>().cogroup(this, adder);
    }

    @Override
    public <W extends Window> TimeWindowedKStream<K, V> windowedBy(Windows<W> windows) {
        return new TimeWindowed<>(this, Windowing.of(windows));
    }

    @Override
    public TimeWindowedKStream<K, V> windowedBy(SlidingWindows windows) {
        return new TimeWindowed<>(this, Windowing.of(windows));
    }

    @Override
    public SessionWindowedKStream<K, V> windowedBy(SessionWindows windows) {
        return new SessionWindowed<>(this, Windowing.of(windows));
    }
}
