package io.ottla.streams.dsl;

import io.ottla.streams.dsl.options.ConsumedView;
import io.ottla.streams.dsl.options.NamedView;
import io.ottla.streams.dsl.options.RepartitionedView;
import io.ottla.streams.operator.Lookup;
import io.ottla.streams.operator.Operator;
import io.ottla.streams.operator.TableReader;
import io.ottla.streams.topology.Graph;
import io.ottla.streams.topology.NodeSpec;
import io.ottla.streams.topology.SinkSpec;
import io.ottla.streams.topology.SourceSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.streams.AutoOffsetReset;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.GlobalKTable;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.processor.FailOnInvalidTimestamp;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.state.StoreBuilder;
import org.jspecify.annotations.Nullable;

/** The steps of one builder and the counter behind generated names, which locate an application's state. */
public final class Dsl {
    private static final Pattern GENERATED_NAME = Pattern.compile("[A-Z]-0\\d{9}");
    /** A repartition has a filter, a sink and a source. */
    private static final int NAMES_PER_REPARTITION = 3;

    final Graph graph;
    /** The steps since the last build. */
    final List<Step> steps = new ArrayList<>();

    final List<List<Step>> copartitioned = new ArrayList<>();
    private final Map<Object, Input> inputs = new HashMap<>();
    private final Map<String, String> sourceTables = new HashMap<>();
    private final Set<String> unnamed = new LinkedHashSet<>();
    private final List<Runnable> checks = new ArrayList<>();
    private final Builds builds = new Builds();
    private int counter;
    private int ranks;

    /** All streams of the same topics share one source. */
    private record Input(Step step, @Nullable AutoOffsetReset reset) {}

    /** Starts without steps; {@link #build} writes them to this graph. */
    public Dsl(Graph graph) {
        this.graph = graph;
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // The public interfaces have checked the types.
    static <T> T erased(Object function) {
        return (T) Objects.requireNonNull(function, "function cannot be null");
    }

    /** Refuses a null argument by the name that the published API gives it. */
    static <T> T given(@Nullable T argument, String parameter) {
        if (argument == null) {
            throw new NullPointerException(parameter + " cannot be null");
        }
        return argument;
    }

    static List<String> storeNames(String[] names) {
        return Stream.of(given(names, "stateStoreNames"))
                .map(name -> given(name, "state store name"))
                .toList();
    }

    static <T> T or(@Nullable T given, T fallback) {
        return given == null ? fallback : given;
    }
    /** Null stands for the default serde of the application. */
    static @Nullable Serde<?> serde(@Nullable Serde<?> given, @Nullable Serde<?> inherited) {
        return given == null ? inherited : given;
    }

    static @Nullable Serializer<?> writer(@Nullable Serde<?> serde) {
        return serde == null ? null : serde.serializer();
    }

    static @Nullable Deserializer<?> reader(@Nullable Serde<?> serde) {
        return serde == null ? null : serde.deserializer();
    }

    String next(String prefix) {
        return String.format(java.util.Locale.ROOT, "%s-%010d", prefix, counter++);
    }
    /** Uses up a number even if a name is given. */
    String name(@Nullable String given, String suffix, String prefix) {
        String generated = next(prefix);
        return given == null ? generated : NamedView.of(Named.as(given + suffix));
    }

    String name(Named named, String prefix) {
        return name(NamedView.of(named), "", prefix);
    }

    /** Runs a check in build(), where Kafka makes it. */
    void atBuild(Runnable check) {
        checks.add(check);
    }

    /** Notes a store or topic for ensure.explicit.internal.resource.naming if its name has a generated part. */
    void noteName(String name) {
        if (GENERATED_NAME.matcher(name).find()) {
            unnamed.add(name);
        }
    }

    Step add(String name, Step.Writer writer, Step... parents) {
        Step step = new Step(name, ranks++, parents);
        step.writer = writer;
        steps.add(step);
        return step;
    }

    /** Kafka writes a repartition that several aggregations share at the place of the last. */
    Step reuse(Step shared) {
        shared.rank = ranks++;
        return shared;
    }

    Step node(NodeSpec spec, Step... parents) {
        return add(spec.name(), (target, from) -> target.add(spec, from), parents);
    }

    Step operator(String name, Operator operator, Step... parents) {
        Step step = add(name, (target, from) -> {}, parents);
        step.writer = (target, from) -> target.addOperator(name, operator.supplier(), step.ownStores, from);
        return step;
    }

    Step pass(String name, Step... parents) {
        return operator(name, context -> context::forward, parents);
    }

    static SourceSpec internalSource(
            String name, String topic, @Nullable Serde<?> keys, @Nullable Deserializer<?> values) {
        return new SourceSpec(name, List.of(topic), null, reader(keys), values, new FailOnInvalidTimestamp(), null);
    }

    Step through(SinkSpec sink, String source, @Nullable Serde<?> keys, Deserializer<?> values, Step... parents) {
        String topic = Objects.requireNonNull(sink.topic());
        return add(
                source,
                (target, from) -> {
                    target.addInternalTopic(topic, null);
                    target.add(sink, from);
                    target.add(internalSource(source, topic, keys, values));
                },
                parents);
    }

    Step repartition(
            Step parent,
            String prefix,
            @Nullable Serde<?> keys,
            @Nullable Serde<?> values,
            @Nullable RepartitionedView<?, ?> explicit) {
        String topic = prefix.endsWith(Shuffle.SUFFIX) ? prefix : prefix + Shuffle.SUFFIX;
        String base = prefix.matches("KSTREAM.*-[0-9]{10}") ? null : topic;
        String sink = name(base, "-sink", "KSTREAM-SINK");
        String filter = name(base, "-filter", "KSTREAM-FILTER");
        String source = name(base, "-source", "KSTREAM-SOURCE");
        Step step = add(source, (target, from) -> {}, parent);
        step.shuffle = new Shuffle(topic, filter, sink, source, keys, values, explicit);
        noteName(topic);
        return step;
    }

    private SourceSpec source(
            ConsumedView<?, ?> options, String suffix, Collection<String> topics, @Nullable Pattern pattern) {
        return new SourceSpec(
                name(options.processorName(), suffix, "KSTREAM-SOURCE"),
                topics.stream().map(topic -> given(topic, "topic")).toList(),
                pattern,
                reader(options.keySerde()),
                reader(options.valueSerde()),
                options.timestampExtractor(),
                options.resetPolicy());
    }

    /** Reads the topics or, if there is one, the pattern. */
    public <K, V> KStream<K, V> stream(Collection<String> topics, @Nullable Pattern pattern, Consumed<K, V> consumed) {
        var options = new ConsumedView<>(consumed);
        SourceSpec spec = source(options, "", given(topics, "topics"), pattern);
        Object key = pattern == null ? Set.copyOf(topics) : List.of(pattern.pattern(), pattern.flags());
        Input input = inputs.computeIfAbsent(key, _ -> new Input(node(spec), spec.reset()));
        if (!Objects.equals(input.reset(), spec.reset())) {
            atBuild(() -> {
                throw new TopologyException("The streams of " + (pattern == null ? topics : pattern)
                        + " must have the same offset reset policy");
            });
        }
        return new DslStream<>(this, input.step(), options.keySerde(), options.valueSerde(), false);
    }

    /** Reads a topic as a table. The serdes of the input replace those of the store. */
    public <K, V> KTable<K, V> table(
            String topic, Consumed<K, V> consumed, @Nullable Materialized<K, V, ?> materialized, boolean global) {
        var given = new ConsumedView<>(consumed);
        TableStore store = new TableStore(
                this,
                materialized == null
                        ? null
                        : materialized.withKeySerde(given.keySerde()).withValueSerde(given.valueSerde()),
                Objects.requireNonNull(topic, "topic cannot be null"),
                given.keySerde(),
                given.valueSerde());
        SourceSpec spec = source(given, "-source", List.of(topic), null);
        DslTable<K, V> table =
                DslTable.source(this, name(given.processorName(), "", "KTABLE-SOURCE"), store, node(spec));
        if (global) {
            table.queryable |= materialized == null;
            table.lookup();
            graph.markGlobal(spec.name());
            graph.restoreFrom(store.name(), topic);
        } else {
            sourceTables.put(store.name(), topic);
        }
        return table;
    }

    /** Reads all partitions of a topic into a table on every instance. */
    public <K, V> GlobalKTable<K, V> globalTable(
            String topic, Consumed<K, V> consumed, @Nullable Materialized<K, V, ?> materialized) {
        var table = (DslTable<K, V>) table(topic, consumed, materialized, true);
        if (table.versioned) {
            throw new TopologyException("A global table cannot be versioned");
        }
        List<String> stores = table.lookup().stores();
        return new GlobalTable<>(
                table.queryableStoreName(),
                new Lookup(stores, context -> TableReader.ofGlobal(context, stores.get(0)), false));
    }

    record GlobalTable<K, V>(@Nullable String queryableStoreName, Lookup lookup) implements GlobalKTable<K, V> {}

    /** Adds a store that the application's processor fills from all partitions of a topic. */
    public void globalStore(
            StoreBuilder<?> builder, String topic, Consumed<?, ?> consumed, ProcessorSupplier<?, ?, ?, ?> supplier) {
        ConsumedView<?, ?> options = new ConsumedView<>(consumed);
        SourceSpec spec = source(options, "-source", Collections.singleton(topic), null);
        String name = name(options.processorName(), "", "KTABLE-SOURCE");
        given(builder, "storeBuilder");
        given(supplier, "stateUpdateSupplier");
        add(name, (target, from) -> target.addGlobalStore(builder, spec, name, supplier));
    }

    /** Checks the steps, optimizes them as this value of topology.optimization says, and writes them to the graph. */
    public void build(String optimization) {
        Set<String> enabled = StreamsConfig.verifyTopologyOptimizationConfigs(optimization);
        checks.forEach(Runnable::run);
        if (enabled.contains(StreamsConfig.REUSE_KTABLE_SOURCE_TOPICS)) {
            sourceTables.forEach(graph::restoreFrom);
        }
        counter += NAMES_PER_REPARTITION * builds.write(graph, steps, copartitioned, enabled);
        steps.clear();
        graph.checkNames(unnamed);
    }
}
