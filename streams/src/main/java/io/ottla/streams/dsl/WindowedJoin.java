package io.ottla.streams.dsl;

import io.ottla.streams.dsl.options.JoinWindowsView;
import io.ottla.streams.dsl.options.StreamJoinedView;
import io.ottla.streams.operator.Operator;
import io.ottla.streams.operator.SelfJoin;
import io.ottla.streams.operator.StreamJoin;
import io.ottla.streams.store.DslDefaults;
import io.ottla.streams.store.TypedStoreBuilder;
import io.ottla.streams.topology.Graph;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.DslStoreFormat;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.state.DslStoreSuppliers;
import org.apache.kafka.streams.state.DslWindowParams;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.WindowBytesStoreSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Adds the steps and stores of a join of two streams. Each side has a step that remembers its records in a window store,
 * and one that looks into the other side's store; a merge unites the results.
 */
final class WindowedJoin {
    /** Each record of a join store has a key of its own, so compaction would remove nothing. */
    private static final Map<String, String> NO_COMPACTION = Map.of("cleanup.policy", "delete");

    private final Dsl dsl;
    private final Object joiner;
    private final JoinWindows windows;
    private final StreamJoinedView<?, ?, ?> options;
    private final boolean left;
    private final boolean right;

    /** The step that fills one side's store, and the processor that joins that side's records. */
    private record Side(Step window, String store, String processor, String generatedName) {}

    WindowedJoin(
            Dsl dsl,
            Object joiner,
            JoinWindows windows,
            StreamJoinedView<?, ?, ?> options,
            boolean left,
            boolean right) {
        this.dsl = dsl;
        this.joiner = Dsl.given(joiner, "joiner");
        this.windows = Dsl.given(windows, "windows");
        this.options = options;
        this.left = left;
        this.right = right;
    }

    <K, R> KStream<K, R> of(DslStream<K, ?> first, DslStream<?, ?> second) {
        Dsl.given(second, "otherStream");
        String name = options.name();
        Step firstInput =
                first.keyedForJoin(name == null ? null : name + "-left", options.keySerde(), options.valueSerde());
        Step secondInput = second.keyedForJoin(
                name == null ? null : name + "-right", options.keySerde(), options.otherValueSerde());
        String firstWindow = dsl.name(name, "-this-windowed", "KSTREAM-WINDOWED");
        String secondWindow = dsl.name(name, "-other-windowed", "KSTREAM-WINDOWED");
        Side one = side(true, firstWindow, firstInput);
        Side two = side(false, secondWindow, secondInput);
        if (one.store().equals(two.store())) {
            throw new StreamsException(
                    "Both sides of a join have a store named " + one.store() + "; give each its own name");
        }
        Step merge = join(dsl.name(name, "-merge", "KSTREAM-MERGE"), one, two, firstInput, secondInput);
        return new DslStream<>(dsl, merge.joining().keepingNullKeys(left), options.keySerde(), null, false);
    }

    private Side side(boolean first, String window, Step input) {
        boolean outer = first ? right : left;
        String suffix = (outer ? "-outer" : "") + (first ? "-this-join" : "-other-join");
        String generated = dsl.next((outer ? "KSTREAM-OUTER" : "KSTREAM-JOIN") + (first ? "THIS" : "OTHER"));
        String store = windowStore(
                options.storeName() == null ? generated : options.storeName() + suffix,
                first ? options.thisStoreSupplier() : options.otherStoreSupplier(),
                first ? options.valueSerde() : options.otherValueSerde());
        return new Side(
                dsl.operator(window, StreamJoin.remember(store, retentionMs()), input)
                        .owning(store),
                store,
                options.name() == null ? generated : options.name() + suffix,
                generated);
    }

    /** One step for the three processors. To the optimizer it is a child of the inputs, as in Kafka. */
    private Step join(String merge, Side one, Side two, Step... inputs) {
        String unmatched = left && new JoinWindowsView(windows).waitsForPartner() ? unmatchedStore(one) : null;
        StreamJoin join = new StreamJoin(
                Dsl.erased(joiner),
                windows,
                unmatched,
                options.keySerde(),
                options.valueSerde(),
                options.otherValueSerde());
        Step step = dsl.add(
                merge,
                (graph, from) -> {
                    write(
                            graph,
                            one.processor(),
                            join.side(true, left, two.store()),
                            stores(two, unmatched),
                            one.window().name);
                    write(
                            graph,
                            two.processor(),
                            join.side(false, right, one.store()),
                            stores(one, unmatched),
                            two.window().name);
                    write(graph, merge, context -> context::forward, List.of(), one.processor(), two.processor());
                },
                inputs);
        step.waitsFor.addAll(List.of(one.window(), two.window()));
        Operator single = context -> new SelfJoin(context, join, one.store());
        step.selfJoin = new Step.SelfJoinForm(
                one.window(),
                two.window(),
                (graph, from) -> write(graph, merge, single, List.of(one.store()), one.window().name));
        return step;
    }

    private static List<String> stores(Side other, @Nullable String unmatched) {
        return unmatched == null ? List.of(other.store()) : List.of(other.store(), unmatched);
    }

    private static void write(Graph graph, String name, Operator operator, List<String> stores, String... from) {
        graph.addOperator(name, operator.supplier(), stores, from);
        stores.forEach(store -> graph.connect(name, store));
    }

    /** Adds the store in which records of a left or outer join wait for a partner. */
    private String unmatchedStore(Side first) {
        String base = options.thisStoreSupplier() == null ? options.storeName() : first.store();
        String name = (base == null
                        ? first.generatedName().replaceFirst("[A-Z]+THIS", "OUTERSHARED")
                        : base + (right ? "-outer" : "-left") + "-shared-join")
                + "-store";
        dsl.noteName(name);
        dsl.graph.addStore(
                name,
                defaults ->
                        logged(Map.of(), StreamJoins.bytesStore(Dsl.or(options.dslStoreSuppliers(), defaults), name)));
        return name;
    }

    private String windowStore(String base, @Nullable WindowBytesStoreSupplier given, @Nullable Serde<?> values) {
        String name = given == null ? base + "-store" : given.name();
        if (given != null
                && (!given.retainDuplicates()
                        || given.windowSize() != windows.size()
                        || given.retentionPeriod() != retentionMs())) {
            throw new StreamsException("Join store " + name + " must retain duplicates, with windows of "
                    + windows.size() + " ms and a retention of " + retentionMs() + " ms");
        }
        dsl.noteName(name);
        dsl.graph.addStore(
                name,
                defaults -> logged(
                        NO_COMPACTION,
                        TypedStoreBuilder.withGrace(
                                StreamJoin.store(
                                        given == null ? supplier(name, defaults) : given, options.keySerde(), values),
                                windows.gracePeriodMs())));
        return name;
    }

    private WindowBytesStoreSupplier supplier(String name, DslStoreSuppliers defaults) {
        return Dsl.or(options.dslStoreSuppliers(), defaults)
                .windowStore(new DslWindowParams(
                        name,
                        Duration.ofMillis(retentionMs()),
                        Duration.ofMillis(windows.size()),
                        true,
                        EmitStrategy.onWindowUpdate(),
                        false,
                        DslDefaults.format(defaults, DslStoreFormat.PLAIN)));
    }

    private long retentionMs() {
        return windows.size() + windows.gracePeriodMs();
    }

    private StoreBuilder<?> logged(Map<String, String> fixed, StoreBuilder<?> builder) {
        Map<String, String> settings = new HashMap<>(options.topicConfig());
        settings.putAll(fixed);
        return options.loggingEnabled() ? builder.withLoggingEnabled(settings) : builder.withLoggingDisabled();
    }
}
