package io.ottla.streams.dsl;

import io.ottla.streams.dsl.options.GroupedView;
import io.ottla.streams.dsl.options.MaterializedView;
import io.ottla.streams.dsl.options.NamedView;
import io.ottla.streams.operator.ChangeSerde;
import io.ottla.streams.operator.Fold;
import io.ottla.streams.operator.TableOperators;
import io.ottla.streams.topology.SinkSpec;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.kstream.Aggregator;
import org.apache.kafka.streams.kstream.Initializer;
import org.apache.kafka.streams.kstream.KGroupedTable;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.kstream.Reducer;
import org.apache.kafka.streams.state.KeyValueStore;
import org.jspecify.annotations.Nullable;

/** A regrouped table. */
final class GroupedTable<K, V> implements KGroupedTable<K, V> {
    private @Nullable Step input;
    private final Dsl dsl;
    private final Step parent;
    private final GroupedView<K, V> options;

    GroupedTable(Dsl dsl, Step parent, GroupedView<K, V> options) {
        this.dsl = dsl;
        this.parent = parent;
        this.options = options;
    }

    private <A> KTable<K, A> fold(
            String prefix,
            Fold add,
            Fold subtract,
            Named named,
            Materialized<?, ?, ?> materialized,
            @Nullable Serde<?> values) {
        TableStore store = new TableStore(
                dsl, MaterializedView.given(materialized), "KTABLE-AGGREGATE", options.keySerde(), values);
        String sink = dsl.name(NamedView.of(named), "-sink", "KSTREAM-SINK");
        String source = dsl.name(NamedView.of(named), "-source", "KSTREAM-SOURCE");
        if (input == null || options.name() == null) {
            ChangeSerde changes =
                    new ChangeSerde(options.valueSerde() == null ? null : Dsl.erased(options.valueSerde()));
            input = dsl.through(
                    new SinkSpec(
                            sink,
                            Dsl.or(options.name(), store.name()) + Shuffle.SUFFIX,
                            null,
                            Dsl.writer(options.keySerde()),
                            changes,
                            null),
                    source,
                    options.keySerde(),
                    changes,
                    parent);
        } else {
            dsl.reuse(input);
        }
        DslTable<K, A> table = new DslTable<>(dsl, store, Windowing.NONE);
        table.step = dsl.operator(
                dsl.name(named, prefix),
                context -> TableOperators.aggregateChanges(table.writer(context), add, subtract),
                input);
        table.materialize(table.step);
        return table;
    }

    @Override
    public KTable<K, Long> count(Named named, Materialized<K, Long, KeyValueStore<Bytes, byte[]>> store) {
        return fold(
                "KTABLE-AGGREGATE",
                Fold.COUNT,
                new Fold(null, (key, value, count) -> (Long) count - 1, null),
                named,
                store,
                Serdes.Long());
    }

    @Override
    public KTable<K, V> reduce(
            Reducer<V> adder,
            Reducer<V> subtractor,
            Named named,
            Materialized<K, V, KeyValueStore<Bytes, byte[]>> store) {
        return fold(
                "KTABLE-REDUCE", Fold.reducing(adder), Fold.reducing(subtractor), named, store, options.valueSerde());
    }

    @Override
    public <A> KTable<K, A> aggregate(
            Initializer<A> first,
            Aggregator<? super K, ? super V, A> adder,
            Aggregator<? super K, ? super V, A> subtractor,
            Named named,
            Materialized<K, A, KeyValueStore<Bytes, byte[]>> store) {
        return fold(
                "KTABLE-AGGREGATE", Fold.of(first, adder, null), Fold.of(first, subtractor, null), named, store, null);
    }
}
