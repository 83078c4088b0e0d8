package io.ottla.streams.dsl;

import io.ottla.streams.dsl.options.GroupedView;
import io.ottla.streams.dsl.options.MaterializedView;
import io.ottla.streams.dsl.options.Suppression;
import io.ottla.streams.dsl.options.TableJoinedView;
import io.ottla.streams.operator.Change;
import io.ottla.streams.operator.Lookup;
import io.ottla.streams.operator.OperatorContext;
import io.ottla.streams.operator.Suppress;
import io.ottla.streams.operator.TableOperators;
import io.ottla.streams.operator.TableReader;
import io.ottla.streams.operator.TableWriter;
import io.ottla.streams.operator.TransformerContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KGroupedTable;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.KeyValueMapper;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.kstream.Predicate;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.TableJoined;
import org.apache.kafka.streams.kstream.ValueJoiner;
import org.apache.kafka.streams.kstream.ValueMapperWithKey;
import org.apache.kafka.streams.kstream.ValueTransformerWithKey;
import org.apache.kafka.streams.kstream.ValueTransformerWithKeySupplier;
import org.apache.kafka.streams.kstream.internals.KTableImpl;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.jspecify.annotations.Nullable;

/** A table. It gets a store, and sends old values, only when the user or a later step needs that. */
@SuppressWarnings({"unchecked", "overloads"}) // Records hold plain objects; the published API has the overloads.
final class DslTable<K, V> extends KTableImpl<K, Object, V> {
    final Dsl dsl;
    final TableStore store;
    final @Nullable Serde<?> keys;
    private final Windowing windowing;

    @SuppressWarnings("NullAway.Init") // The step refers to its table, so it is set right after construction.
    Step step;

    boolean versioned;
    /** Whether the table is versioned just if its parent is. */
    boolean inheritsVersioning;
    /** Whether queryableStoreName() tells the name of the store. */
    boolean queryable;

    boolean sendOld;
    private boolean stored;
    boolean joined;
    /** How a table without a store is computed from its parents. */
    @Nullable
    Supplier<Lookup> view;

    List<DslTable<?, ?>> parents = List.of();

    DslTable(Dsl dsl, TableStore store, Windowing windowing) {
        this.dsl = dsl;
        this.store = store;
        this.windowing = windowing;
        keys = windowing.keys(store.keys);
        versioned = store.versioned();
        queryable = store.named;
    }

    static <K, V> DslTable<K, V> source(Dsl dsl, String name, TableStore store, Step parent) {
        DslTable<K, V> table = new DslTable<>(dsl, store, Windowing.NONE);
        dsl.noteName(store.name());
        table.attach(dsl.operator(name, context -> TableOperators.source(table.writer(context)), parent));
        return table;
    }

    void attach(Step last) {
        step = last;
        if (store.named) {
            materialize(last);
        }
    }

    void materialize(Step user) {
        if (!stored) {
            dsl.noteName(store.name());
            dsl.graph.addStore(store.name(), windowing.store(store));
        }
        stored = true;
        user.owning(store.name());
    }

    /** How far back the store reaches from which this versioned table is read. */
    long historyMs() {
        return stored || parents.isEmpty() ? store.historyMs() : parents.get(0).historyMs();
    }

    @Override
    public @Nullable Serde<K> keySerde() {
        return (Serde<K>) keys;
    }

    @Override
    public @Nullable Serde<V> valueSerde() {
        return (Serde<V>) store.values;
    }

    TableWriter writer(OperatorContext context) {
        return new TableWriter(context, stored ? store.name() : null, sendOld, !Windowing.onClose(windowing.emit()));
    }

    Lookup lookup() {
        if (!stored) {
            if (view != null) {
                return view.get();
            }
            materialize(step);
        }
        return new Lookup(
                List.of(store.name()), context -> TableReader.of(context.api().getStateStore(store.name())), versioned);
    }
    /** Asks for old values. Unless forced, fails where that would add a store to a source. */
    boolean sendOldValues(boolean force) {
        if (joined) {
            parents.forEach(parent -> parent.sendOldValues(true));
        } else if (!stored) {
            if (parents.isEmpty() && force) {
                materialize(step);
            } else if (parents.isEmpty() || !parents.get(0).sendOldValues(force)) {
                return false;
            }
        }
        sendOld = true;
        return true;
    }

    private <R> DslTable<K, R> derive(
            String prefix,
            Named named,
            TableStore target,
            boolean filter,
            Function<OperatorContext, BiFunction<Object, Object, Object>> function,
            String... stores) {
        DslTable<K, R> table = new DslTable<>(dsl, target, Windowing.NONE);
        table.parents = List.of(this);
        table.inheritsVersioning = !target.configured;
        table.versioned |= versioned && table.inheritsVersioning;
        table.attach(dsl.operator(
                        dsl.name(named, prefix),
                        context -> TableOperators.derive(
                                table.writer(context), function.apply(context), filter && !versioned),
                        step)
                .using(List.of(stores)));
        table.view = () -> {
            Lookup parent = lookup();
            return new Lookup(
                    Stream.concat(parent.stores().stream(), Stream.of(stores)).toList(),
                    context -> {
                        TableReader rows = parent.open(context);
                        var mapper = function.apply(context);
                        return (key, time) -> {
                            var row = rows.get(key, time);
                            return ValueAndTimestamp.make(
                                    mapper.apply(key, TableReader.value(row)), TableReader.later(row, -1));
                        };
                    },
                    table.versioned);
        };
        return table;
    }

    TableStore optionalStore(
            @Nullable Materialized<?, ?, ?> materialized, @Nullable String prefix, @Nullable Serde<?> values) {
        return new TableStore(dsl, materialized, materialized == null ? null : prefix, keys, values);
    }

    @Override
    public KTable<K, V> filter(
            Predicate<? super K, ? super V> predicate,
            Named named,
            Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        Objects.requireNonNull(predicate, "predicate cannot be null");
        DslTable<K, V> table = derive(
                "KTABLE-FILTER",
                named,
                optionalStore(MaterializedView.given(materialized), "KTABLE-FILTER", store.values),
                true,
                context -> (key, value) -> value != null && predicate.test((K) key, (V) value) ? value : null);
        table.sendOld = sendOldValues(false);
        return table;
    }

    @Override
    public KTable<K, V> filterNot(
            Predicate<? super K, ? super V> predicate,
            Named named,
            Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        Objects.requireNonNull(predicate, "predicate cannot be null");
        return filter((key, value) -> !predicate.test(key, value), named, materialized);
    }

    @Override
    public <R> KTable<K, R> mapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends R> mapper,
            Named named,
            Materialized<K, R, KeyValueStore<Bytes, byte[]>> materialized) {
        Objects.requireNonNull(mapper, "mapper cannot be null");
        return derive(
                "KTABLE-MAPVALUES",
                named,
                optionalStore(MaterializedView.given(materialized), "KTABLE-MAPVALUES", null),
                false,
                context -> (key, value) -> value == null ? null : mapper.apply((K) key, (V) value));
    }

    @Override
    public <R> KTable<K, R> transformValues(
            ValueTransformerWithKeySupplier<? super K, ? super V, ? extends R> supplier,
            Materialized<K, R, KeyValueStore<Bytes, byte[]>> materialized,
            Named named,
            String... stores) {
        List<String> all = new ArrayList<>(Dsl.storeNames(stores));
        Set<StoreBuilder<?>> provided =
                Dsl.given(supplier, "transformerSupplier").stores();
        if (provided != null) {
            for (StoreBuilder<?> builder : provided) {
                dsl.graph.addStore(builder);
                all.add(builder.name());
            }
        }
        return derive(
                "KTABLE-TRANSFORMVALUES",
                named,
                optionalStore(MaterializedView.given(materialized), null, null),
                false,
                context -> {
                    ValueTransformerWithKey<Object, Object, Object> transformer = Dsl.erased(supplier.get());
                    transformer.init(new TransformerContext(context));
                    context.closers().add(transformer::close);
                    return transformer::transform;
                },
                all.toArray(String[]::new));
    }

    @Override
    public @Nullable String queryableStoreName() {
        return queryable ? store.name() : null;
    }

    @Override
    public KStream<K, V> toStream(Named named) {
        return new DslStream<>(
                dsl,
                dsl.operator(
                        dsl.name(named, "KTABLE-TOSTREAM"),
                        context -> record -> context.emit(record, ((Change) record.value()).value()),
                        step),
                keys,
                store.values,
                false);
    }

    @Override
    public <A> KStream<A, V> toStream(KeyValueMapper<? super K, ? super V, ? extends A> mapper, Named named) {
        return toStream(named).selectKey(mapper);
    }

    @Override
    public <A, B> KGroupedTable<A, B> groupBy(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends A, ? extends B>> mapper,
            Grouped<A, B> grouped) {
        Dsl.given(mapper, "selector");
        var options = new GroupedView<>(grouped);
        sendOldValues(true);
        return new GroupedTable<>(
                dsl,
                dsl.operator(
                        dsl.name(options.name(), "", "KTABLE-SELECT"),
                        TableOperators.regroup(Dsl.erased(mapper), versioned),
                        step),
                options);
    }

    @Override
    public KTable<K, V> suppress(Suppressed<? super K> suppressed) {
        if (!(suppressed instanceof Suppression<?> options)) {
            throw new IllegalArgumentException(
                    "suppressed must come from a method of Suppressed, but is " + suppressed);
        }
        if (versioned) {
            Runnable refusal = () -> {
                throw new TopologyException("A versioned table cannot be suppressed");
            };
            if (inheritsVersioning) {
                dsl.atBuild(refusal);
            } else {
                refusal.run();
            }
        }
        String name = options.name() == null ? dsl.next("KTABLE-SUPPRESS") : options.name();
        String buffer = options.name() == null ? dsl.next("KTABLE-SUPPRESS-STATE-STORE") : name + "-store";
        boolean closing = options.timeLimit() == null;
        Suppress suppress = new Suppress(
                buffer,
                options.timeLimit() == null
                        ? step.suppressWindows()
                        : options.timeLimit().toMillis(),
                closing,
                options.limits(),
                keys,
                store.values);
        dsl.graph.addStore(buffer, defaults -> suppress);
        if (suppress.loggingEnabled()) {
            dsl.noteName(buffer);
        }
        sendOldValues(true);
        DslTable<K, V> table = new DslTable<>(dsl, optionalStore(null, null, store.values), Windowing.NONE);
        table.parents = List.of(this);
        table.step = dsl.operator(name, suppress, step).owning(buffer);
        table.view = () -> {
            Lookup parent = lookup();
            return new Lookup(
                    Stream.concat(Stream.of(buffer), parent.stores().stream()).toList(),
                    context -> suppress.rows(context, parent.open(context)),
                    false);
        };
        return table;
    }

    @Override
    public <O, R> KTable<K, R> join(
            KTable<K, O> other,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            Named named,
            Materialized<K, R, KeyValueStore<Bytes, byte[]>> materialized) {
        return TableJoins.byKey(this, (DslTable<K, O>) other, joiner, named, materialized, false, false);
    }

    @Override
    public <R, F, O> KTable<K, R> join(
            KTable<F, O> other,
            BiFunction<? super K, ? super V, ? extends F> extractor,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            TableJoined<K, F> options,
            Materialized<K, R, KeyValueStore<Bytes, byte[]>> materialized) {
        return new ForeignJoin(this, (DslTable<F, O>) other, new TableJoinedView<>(options))
                .of(extractor, joiner, materialized, false);
    }

    @Override
    public <O, R> KTable<K, R> leftJoin(
            KTable<K, O> other,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            Named named,
            Materialized<K, R, KeyValueStore<Bytes, byte[]>> materialized) {
        return TableJoins.byKey(this, (DslTable<K, O>) other, joiner, named, materialized, true, false);
    }

    @Override
    public <R, F, O> KTable<K, R> leftJoin(
            KTable<F, O> other,
            BiFunction<? super K, ? super V, ? extends F> extractor,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            TableJoined<K, F> options,
            Materialized<K, R, KeyValueStore<Bytes, byte[]>> materialized) {
        return new ForeignJoin(this, (DslTable<F, O>) other, new TableJoinedView<>(options))
                .of(extractor, joiner, materialized, true);
    }

    @Override
    public <O, R> KTable<K, R> outerJoin(
            KTable<K, O> other,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            Named named,
            Materialized<K, R, KeyValueStore<Bytes, byte[]>> materialized) {
        return TableJoins.byKey(this, (DslTable<K, O>) other, joiner, named, materialized, true, true);
    }
}
