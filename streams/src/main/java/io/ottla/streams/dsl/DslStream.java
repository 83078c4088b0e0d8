package io.ottla.streams.dsl;

import io.ottla.streams.dsl.options.GroupedView;
import io.ottla.streams.dsl.options.JoinedView;
import io.ottla.streams.dsl.options.MaterializedView;
import io.ottla.streams.dsl.options.NamedView;
import io.ottla.streams.dsl.options.PrintedView;
import io.ottla.streams.dsl.options.ProducedView;
import io.ottla.streams.dsl.options.RepartitionedView;
import io.ottla.streams.dsl.options.StreamJoinedView;
import io.ottla.streams.operator.Operator;
import io.ottla.streams.topology.Graph;
import io.ottla.streams.topology.InnerKeyPartitioner;
import io.ottla.streams.topology.SinkSpec;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.kstream.BranchedKStream;
import org.apache.kafka.streams.kstream.ForeachAction;
import org.apache.kafka.streams.kstream.GlobalKTable;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.Joined;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.KeyValueMapper;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.kstream.Predicate;
import org.apache.kafka.streams.kstream.Printed;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.kstream.StreamJoined;
import org.apache.kafka.streams.kstream.ValueJoinerWithKey;
import org.apache.kafka.streams.kstream.ValueJoinerWithStreamAndMappedKey;
import org.apache.kafka.streams.kstream.ValueMapperWithKey;
import org.apache.kafka.streams.processor.TopicNameExtractor;
import org.apache.kafka.streams.processor.api.FixedKeyProcessorSupplier;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.state.KeyValueStore;
import org.jspecify.annotations.Nullable;

/** A stream. A rekeyed stream is repartitioned before the next step that depends on the key. */
@SuppressWarnings({"unchecked", "overloads"}) // Records hold plain objects; the published API has the overloads.
final class DslStream<K, V> implements KStream<K, V> {
    final Dsl dsl;
    final Step step;
    final @Nullable Serde<?> keys;
    final @Nullable Serde<?> values;
    final boolean rekeyed;
    private @Nullable Step joinInput;

    DslStream(Dsl dsl, Step step, @Nullable Serde<?> keys, @Nullable Serde<?> values, boolean rekeyed) {
        this.dsl = dsl;
        this.step = step;
        this.keys = keys;
        this.values = values;
        this.rekeyed = rekeyed;
    }

    DslStream<K, V> same(Step next) {
        return new DslStream<>(dsl, next, keys, values, rekeyed);
    }

    private <R> DslStream<K, R> newValues(Step next) {
        next.changesValue = true;
        return withoutValueSerde(next);
    }

    <R> DslStream<K, R> withoutValueSerde(Step next) {
        return new DslStream<>(dsl, next, keys, null, rekeyed);
    }

    private <A, B> DslStream<A, B> newKeys(Step next, @Nullable Serde<?> valueSerde) {
        next.changesKey = true;
        return new DslStream<>(dsl, next, null, valueSerde, true);
    }

    private Step then(Named named, String kind, Operator operator) {
        return dsl.operator(dsl.name(named, "KSTREAM-" + kind), operator, step);
    }

    Step keyed(@Nullable String name, @Nullable Serde<?> keySerde, @Nullable Serde<?> valueSerde) {
        return rekeyed
                ? dsl.repartition(
                        step, Dsl.or(name, step.name), Dsl.serde(keySerde, keys), Dsl.serde(valueSerde, values), null)
                : step;
    }
    /** Joins without a name share one repartition topic, but each uses up its numbers. */
    Step keyedForJoin(@Nullable String name, @Nullable Serde<?> keySerde, @Nullable Serde<?> valueSerde) {
        Step made = keyed(name, keySerde, valueSerde);
        if (rekeyed && name == null && joinInput != null) {
            dsl.steps.remove(made);
        } else {
            joinInput = made;
        }
        return joinInput;
    }

    @Override
    public KStream<K, V> filter(Predicate<? super K, ? super V> predicate, Named named) {
        Dsl.given(predicate, "predicate");
        return same(then(named, "FILTER", context -> record -> {
            if (predicate.test((K) record.key(), (V) record.value())) {
                context.forward(record);
            }
        }));
    }

    @Override
    public KStream<K, V> filterNot(Predicate<? super K, ? super V> predicate, Named named) {
        Objects.requireNonNull(predicate, "predicate cannot be null");
        return filter((key, value) -> !predicate.test(key, value), named);
    }

    private Step select(KeyValueMapper<? super K, ? super V, ?> mapper, @Nullable String name) {
        Objects.requireNonNull(mapper, "mapper cannot be null");
        return dsl.operator(
                dsl.name(name, "", "KSTREAM-KEY-SELECT"),
                context -> record -> context.emit(
                        record, mapper.apply((K) record.key(), (V) record.value()), record.value(), record.timestamp()),
                step);
    }

    @Override
    public <A> KStream<A, V> selectKey(KeyValueMapper<? super K, ? super V, ? extends A> mapper, Named named) {
        return newKeys(select(mapper, NamedView.of(named)), values);
    }

    @Override
    public <A, B> KStream<A, B> map(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends A, ? extends B>> mapper, Named named) {
        Dsl.given(mapper, "mapper");
        return newKeys(
                then(named, "MAP", context -> record -> {
                    KeyValue<?, ?> pair =
                            Dsl.given(mapper.apply((K) record.key(), (V) record.value()), "the result of mapper");
                    context.emit(record, pair.key, pair.value, record.timestamp());
                }),
                null);
    }

    @Override
    public <A, B> KStream<A, B> flatMap(
            KeyValueMapper<? super K, ? super V, ? extends Iterable<? extends KeyValue<? extends A, ? extends B>>>
                    mapper,
            Named named) {
        Dsl.given(mapper, "mapper");
        return newKeys(
                then(named, "FLATMAP", context -> record -> {
                    for (KeyValue<?, ?> pair :
                            Dsl.given(mapper.apply((K) record.key(), (V) record.value()), "the result of mapper")) {
                        context.emit(record, pair.key, pair.value, record.timestamp());
                    }
                }),
                null);
    }

    @Override
    public <B> KStream<K, B> mapValues(ValueMapperWithKey<? super K, ? super V, ? extends B> mapper, Named named) {
        Dsl.given(mapper, "mapper");
        return newValues(then(
                named,
                "MAPVALUES",
                context -> record -> context.emit(record, mapper.apply((K) record.key(), (V) record.value()))));
    }

    @Override
    public <B> KStream<K, B> flatMapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends Iterable<? extends B>> mapper, Named named) {
        Dsl.given(mapper, "mapper");
        return newValues(then(named, "FLATMAPVALUES", context -> record -> {
            for (Object value : Dsl.given(mapper.apply((K) record.key(), (V) record.value()), "the result of mapper")) {
                context.emit(record, value);
            }
        }));
    }

    @Override
    public void foreach(ForeachAction<? super K, ? super V> action, Named named) {
        Dsl.given(action, "action");
        then(named, "FOREACH", context -> record -> action.apply((K) record.key(), (V) record.value()));
    }

    @Override
    public KStream<K, V> peek(ForeachAction<? super K, ? super V> action, Named named) {
        Dsl.given(action, "action");
        return same(then(named, "PEEK", context -> record -> {
            action.apply((K) record.key(), (V) record.value());
            context.forward(record);
        }));
    }

    @Override
    public void print(Printed<K, V> printed) {
        var options = new PrintedView<>(printed);
        PrintStream out = new PrintStream(options.outputStream(), true, StandardCharsets.UTF_8);
        dsl.operator(
                dsl.name(options.processorName(), "", "KSTREAM-PRINTER"),
                context -> record -> out.println("[" + Dsl.or(options.label(), step.name) + "]: "
                        + options.mapper().apply((K) record.key(), (V) record.value())),
                step);
    }

    @Override
    public BranchedKStream<K, V> split(Named named) {
        return new Branches<>(this, named);
    }

    @Override
    public KStream<K, V> merge(KStream<K, V> stream, Named named) {
        var other = (DslStream<K, V>) Dsl.given(stream, "otherStream");
        Step merge = dsl.pass(dsl.name(named, "KSTREAM-MERGE"), step, other.step);
        merge.merges = true;
        return new DslStream<>(dsl, merge, null, null, rekeyed || other.rekeyed);
    }

    @Override
    public KStream<K, V> repartition(Repartitioned<K, V> repartitioned) {
        var options = new RepartitionedView<>(repartitioned);
        Serde<?> keySerde = Dsl.serde(options.keySerde(), keys);
        Serde<?> valueSerde = Dsl.serde(options.valueSerde(), values);
        return new DslStream<>(
                dsl,
                dsl.repartition(
                        step,
                        options.name() == null ? dsl.next("KSTREAM-REPARTITION") : options.name(),
                        keySerde,
                        valueSerde,
                        options),
                keySerde,
                valueSerde,
                false);
    }

    @Override
    public void to(String topic, Produced<K, V> produced) {
        sink(Objects.requireNonNull(topic, "topic cannot be null"), null, new ProducedView<>(produced));
    }

    @Override
    public void to(TopicNameExtractor<K, V> extractor, Produced<K, V> produced) {
        sink(null, Dsl.given(extractor, "topicExtractor"), new ProducedView<>(produced));
    }

    private void sink(
            @Nullable String topic, @Nullable TopicNameExtractor<K, V> extractor, ProducedView<K, V> options) {
        Serializer<?> keyWriter = Dsl.writer(Dsl.serde(options.keySerde(), keys));
        dsl.node(
                new SinkSpec(
                        dsl.name(options.processorName(), "", "KSTREAM-SINK"),
                        topic,
                        extractor,
                        keyWriter,
                        Dsl.writer(Dsl.serde(options.valueSerde(), values)),
                        options.partitioner() == null ? InnerKeyPartitioner.of(keyWriter) : options.partitioner()),
                step);
    }

    @Override
    public KTable<K, V> toTable(Named named, Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        String name = dsl.name(named, "KSTREAM-TOTABLE");
        TableStore store = new TableStore(dsl, MaterializedView.given(materialized), "KSTREAM-TOTABLE", keys, values);
        return DslTable.source(dsl, name, store, keyed(name, store.keys, store.values));
    }

    @Override
    public KGroupedStream<K, V> groupByKey(Grouped<K, V> grouped) {
        var options = new GroupedView<>(grouped);
        return new GroupedStream<>(
                new DslStream<K, V>(
                        dsl,
                        step,
                        Dsl.serde(options.keySerde(), keys),
                        Dsl.serde(options.valueSerde(), values),
                        rekeyed),
                options.name());
    }

    @Override
    public <A> KGroupedStream<A, V> groupBy(KeyValueMapper<? super K, ? super V, A> mapper, Grouped<A, V> grouped) {
        return this.<A, V>newKeys(select(Dsl.given(mapper, "keySelector"), new GroupedView<>(grouped).name()), values)
                .groupByKey(grouped);
    }

    @Override
    public <A, B> KStream<A, B> process(
            ProcessorSupplier<? super K, ? super V, ? extends A, ? extends B> supplier, Named named, String... stores) {
        Graph.requireNewInstances(supplier);
        String name = processorName(named, "KSTREAM-PROCESSOR");
        Step next = dsl.add(name, (graph, from) -> graph.addProcessor(name, supplier, from), step)
                .using(Dsl.storeNames(stores));
        next.runsProcessor = true;
        next.changesKey = dsl.graph.tracksProcessorChanges();
        next.changesValue = next.changesKey;
        return new DslStream<>(dsl, next, null, null, true);
    }

    @Override
    public <B> KStream<K, B> processValues(
            FixedKeyProcessorSupplier<? super K, ? super V, ? extends B> supplier, Named named, String... stores) {
        Graph.requireNewInstances(supplier);
        String name = processorName(named, "KSTREAM-PROCESSVALUES");
        Step next = dsl.add(name, (graph, from) -> graph.addFixedKeyProcessor(name, supplier, from[0]), step)
                .using(Dsl.storeNames(stores));
        next.changesValue = dsl.graph.tracksProcessorChanges();
        return withoutValueSerde(next);
    }

    private String processorName(Named named, String prefix) {
        return Objects.requireNonNullElseGet(NamedView.of(named), () -> dsl.next(prefix));
    }

    @Override
    public <O, R> KStream<K, R> join(
            KStream<K, O> other,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            JoinWindows windows,
            StreamJoined<K, V, O> options) {
        return new WindowedJoin(dsl, joiner, windows, new StreamJoinedView<>(options), false, false)
                .of(this, (DslStream<K, O>) other);
    }

    @Override
    public <O, R> KStream<K, R> join(
            KTable<K, O> table,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            Joined<K, V, O> options) {
        return StreamJoins.table(this, (DslTable<K, O>) table, joiner, new JoinedView<>(options), false);
    }

    @Override
    public <G, O, R> KStream<K, R> join(
            GlobalKTable<G, O> table,
            KeyValueMapper<? super K, ? super V, ? extends G> selector,
            ValueJoinerWithStreamAndMappedKey<? super K, ? super G, ? super V, ? super O, ? extends R> joiner,
            Named named) {
        return StreamJoins.global(this, table, selector, joiner, named, false);
    }

    @Override
    public <O, R> KStream<K, R> leftJoin(
            KStream<K, O> other,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            JoinWindows windows,
            StreamJoined<K, V, O> options) {
        return new WindowedJoin(dsl, joiner, windows, new StreamJoinedView<>(options), true, false)
                .of(this, (DslStream<K, O>) other);
    }

    @Override
    public <O, R> KStream<K, R> leftJoin(
            KTable<K, O> table,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            Joined<K, V, O> options) {
        return StreamJoins.table(this, (DslTable<K, O>) table, joiner, new JoinedView<>(options), true);
    }

    @Override
    public <G, O, R> KStream<K, R> leftJoin(
            GlobalKTable<G, O> table,
            KeyValueMapper<? super K, ? super V, ? extends G> selector,
            ValueJoinerWithStreamAndMappedKey<? super K, ? super G, ? super V, ? super O, ? extends R> joiner,
            Named named) {
        return StreamJoins.global(this, table, selector, joiner, named, true);
    }

    @Override
    public <O, R> KStream<K, R> outerJoin(
            KStream<K, O> other,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            JoinWindows windows,
            StreamJoined<K, V, O> options) {
        return new WindowedJoin(dsl, joiner, windows, new StreamJoinedView<>(options), true, true)
                .of(this, (DslStream<K, O>) other);
    }
}
