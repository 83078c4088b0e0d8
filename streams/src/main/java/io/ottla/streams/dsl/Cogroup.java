package io.ottla.streams.dsl;

import io.ottla.streams.dsl.options.MaterializedView;
import io.ottla.streams.dsl.options.NamedView;
import io.ottla.streams.operator.Fold;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.kstream.Aggregator;
import org.apache.kafka.streams.kstream.CogroupedKStream;
import org.apache.kafka.streams.kstream.Initializer;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Merger;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.kstream.SessionWindowedCogroupedKStream;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.TimeWindowedCogroupedKStream;
import org.apache.kafka.streams.kstream.Window;
import org.apache.kafka.streams.kstream.Windows;
import org.apache.kafka.streams.state.KeyValueStore;
import org.jspecify.annotations.Nullable;

/** Grouped streams that aggregate into one store. */
final class Cogroup<K, A> implements CogroupedKStream<K, A> {
    private final Map<GroupedStream<K, ?>, Aggregator<?, ?, ?>> groups = new LinkedHashMap<>();
    /** The input of each group at the first aggregation. */
    private final Map<GroupedStream<K, ?>, Step> firstInputs = new HashMap<>();

    @Override
    public <V> CogroupedKStream<K, A> cogroup(KGroupedStream<K, V> group, Aggregator<? super K, ? super V, A> adder) {
        groups.put(
                (GroupedStream<K, V>) Objects.requireNonNull(group, "group cannot be null"),
                Objects.requireNonNull(adder, "adder cannot be null"));
        return this;
    }

    /** In Kafka, all aggregations of a cogroup read the repartition topics of the first. */
    private Step input(GroupedStream<K, ?> group, String store) {
        Step first = firstInputs.get(group);
        int rank = first == null ? 0 : first.rank;
        Step input = group.input(store);
        if (first == null) {
            firstInputs.put(group, input);
        } else {
            first.rank = rank;
            input.twin = input == first ? input.twin : first;
        }
        return input;
    }

    private <R> KTable<R, A> fold(
            Windowing windowing,
            Initializer<A> first,
            @Nullable Merger<?, ?> merger,
            Named named,
            Materialized<?, ?, ?> materialized) {
        Dsl dsl = groups.keySet().iterator().next().stream().dsl;
        TableStore store =
                new TableStore(dsl, MaterializedView.given(materialized), "COGROUPKSTREAM-AGGREGATE", null, null);
        DslTable<R, A> table = new DslTable<>(dsl, store, windowing);
        Step[] steps = groups.keySet().stream()
                .map(group -> input(group, store.name()))
                .toArray(Step[]::new);
        int i = 0;
        for (var adder : groups.values()) {
            Fold fold = Fold.of(first, adder, merger);
            int input = i;
            steps[i] = dsl.operator(
                    dsl.name(NamedView.of(named), "-cogroup-agg-" + i, "COGROUPKSTREAM-AGGREGATE"),
                    context -> windowing.open(table.writer(context), fold, input, table.step.suppressed),
                    steps[i]);
            table.materialize(steps[i++]);
        }
        table.step = dsl.pass(dsl.name(NamedView.of(named), "-cogroup-merge", "COGROUPKSTREAM-MERGE"), steps)
                .joining();
        table.step.graceMs = windowing.graceMs();
        return table;
    }

    @Override
    public KTable<K, A> aggregate(
            Initializer<A> first, Named named, Materialized<K, A, KeyValueStore<Bytes, byte[]>> store) {
        return fold(Windowing.NONE, first, null, named, store);
    }

    private TimeWindowedCogroupedKStream<K, A> timed(Windowing windowing) {
        return (first, named, store) -> fold(windowing, first, null, named, store);
    }

    @Override
    public <W extends Window> TimeWindowedCogroupedKStream<K, A> windowedBy(Windows<W> windows) {
        return timed(Windowing.of(windows));
    }

    @Override
    public TimeWindowedCogroupedKStream<K, A> windowedBy(SlidingWindows windows) {
        return timed(Windowing.of(windows));
    }

    @Override
    public SessionWindowedCogroupedKStream<K, A> windowedBy(SessionWindows windows) {
        Windowing windowing = Windowing.of(windows);
        return (first, merger, named, store) ->
                fold(windowing, first, Objects.requireNonNull(merger, "merger cannot be null"), named, store);
    }
}
