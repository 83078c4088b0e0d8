package io.ottla.streams.oracle;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.AutoOffsetReset;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyConfig;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.Joined;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.TableJoined;
import org.apache.kafka.streams.kstream.ValueJoiner;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.internals.TimeWindow;
import org.apache.kafka.streams.processor.StreamPartitioner;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.query.PositionBound;
import org.apache.kafka.streams.state.DslStoreSuppliers;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;

/** Lists whether a wrong topology fails at the call, in build(), in the driver's constructor or at a record, and how. */
public final class ChecksScenario {
    private static final ValueJoiner<String, String, String> JOIN = RandomTopology::both;
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final List<String> seen = new ArrayList<>();
    private final String directory;

    private ChecksScenario(String directory) {
        this.directory = directory;
    }

    public static List<String> run(int seed, String directory) {
        ChecksScenario scenario = new ChecksScenario(directory);
        scenario.versionedTables();
        scenario.names();
        scenario.inputsAndJoins();
        scenario.processorApi();
        scenario.hashes();
        return scenario.seen;
    }

    static String outcome(Supplier<Object> action) {
        try {
            return String.valueOf(action.get());
        } catch (RuntimeException e) {
            return e.getClass().getSimpleName();
        }
    }

    static String failure(Runnable action) {
        return outcome(() -> {
            action.run();
            return "ok";
        });
    }

    private void versionedTables() {
        check(
                "suppress",
                builder -> versioned(builder)
                        .suppress(Suppressed.untilTimeLimit(SECOND, Suppressed.BufferConfig.unbounded())));
        check(
                "suppress filtered",
                builder -> filtered(versioned(builder))
                        .suppress(Suppressed.untilTimeLimit(SECOND, Suppressed.BufferConfig.unbounded())));
        check("grace, plain", builder -> delayed(builder, builder.table("table"), 1));
        check("grace, plain filtered", builder -> delayed(builder, filtered(builder.table("table")), 1));
        check("long grace", builder -> delayed(builder, versioned(builder), 2));
        check("long grace, filtered", builder -> delayed(builder, filtered(versioned(builder)), 2));
        check("short grace, filtered", builder -> delayed(builder, filtered(versioned(builder)), 1));
    }

    private void names() {
        Map<String, Object> explicit = Map.of("ensure.explicit.internal.resource.naming", true);
        check("unnamed store", explicit, builder -> in(builder).groupByKey().count());
        check("unnamed table", explicit, builder -> builder.table("in"));
        check("unnamed topic", explicit, builder -> in(builder).repartition());
        check(
                "unnamed join",
                explicit,
                builder -> in(builder)
                        .join(builder.stream("other"), JOIN, JoinWindows.ofTimeDifferenceWithNoGrace(SECOND)));
        check(
                "named",
                explicit,
                builder -> in(builder).groupBy((key, value) -> value).count(Materialized.as("store")));
        check("store twice", builder -> {
            in(builder).groupByKey().count(Materialized.as("store"));
            in(builder).groupByKey().count(Materialized.as("store"));
        });
        check("builder twice", builder -> builder.addStateStore(store()).addStateStore(store()));
        StreamsBuilder builder = new StreamsBuilder();
        KTable<String, String> table = builder.table("table");
        seen.add(builder.globalTable("global").queryableStoreName() + " "
                + table.join(table, JOIN, Materialized.with(null, null)).queryableStoreName() + " "
                + table.join(table, RandomTopology::key, JOIN).queryableStoreName());
    }

    private void inputsAndJoins() {
        check("reset policies", builder -> {
            builder.stream("in", Consumed.with(AutoOffsetReset.earliest()));
            builder.stream("in", Consumed.with(AutoOffsetReset.latest()));
        });
        check(
                "no serde",
                Collections.singletonMap("default.value.serde", null),
                builder -> in(builder).foreach((key, value) -> {}));
        check("pattern as name", builder -> builder.stream("i."));
        Processor<String, String, Void, Void> shared = record -> {};
        check("one processor", builder -> in(builder).process(() -> shared));
        check(
                "counts",
                builder -> in(builder)
                        .repartition(Repartitioned.numberOfPartitions(2))
                        .join(
                                in(builder).repartition(Repartitioned.numberOfPartitions(3)),
                                JOIN,
                                JoinWindows.ofTimeDifferenceWithNoGrace(SECOND)));
        StreamPartitioner<String, Void> two = (topic, key, value, count) -> Optional.of(Set.of(0, 1));
        Function<String, String> foreign = RandomTopology::key;
        check(
                "two partitions",
                builder -> builder.table(
                                "in",
                                Materialized.<String, String>as(Stores.inMemoryKeyValueStore("left"))
                                        .withCachingDisabled())
                        .join(builder.<String, String>table("table"), foreign, JOIN, TableJoined.with(two, two)));
    }

    private void processorApi() {
        ProcessorSupplier<Object, Object, Void, Void> idle = () -> new ContextualProcessor<>() {
            @Override
            public void process(Record<Object, Object> record) {}
        };
        Supplier<Topology> base = () -> new Topology().addSource("source", "in").addProcessor("idle", idle, "source");
        StoreBuilder<?> store = store();
        seen.add(failure(() -> base.get().connectProcessorAndStateStores("idle")));
        seen.add(failure(() -> base.get().connectProcessorAndStateStores("idle", (String) null)));
        seen.add(failure(() -> base.get().addStateStore(store, (String) null)));
        seen.add(failure(() -> base.get().addStateStore(store, (String[]) null)));
        seen.add(failure(() -> base.get().addSource("pattern", (Pattern) null)));
        seen.add(failure(() ->
                base.get().addStateStore(store).addGlobalStore(store, "all", null, null, "global", "fill", idle)));
        seen.add(failure(() -> base.get()
                .addGlobalStore(store, "all", null, null, "global", "fill", idle)
                .addStateStore(store)));
        seen.add(failure(() -> Materialized.as((DslStoreSuppliers) null)));
        seen.add(failure(() -> Materialized.as("store").withStoreType(null)));
    }

    private void hashes() {
        for (String key : List.of("a", "a longer key", "negative hash")) {
            seen.add(outcome(
                    () -> new Windowed<>(key, new TimeWindow(1_700_000_000_000L, 1_700_000_060_000L)).hashCode()));
        }
        seen.add(outcome(() -> PositionBound.unbounded().hashCode()));
    }

    private void check(String name, Consumer<StreamsBuilder> steps) {
        check(name, Map.of(), steps);
    }

    private void check(String name, Map<String, Object> own, Consumer<StreamsBuilder> steps) {
        Properties settings = OptimizerScenario.settings(0, directory);
        own.forEach((key, value) -> settings.compute(key, (unused, old) -> value));
        StreamsBuilder builder = new StreamsBuilder(new TopologyConfig(new StreamsConfig(settings)));
        String moment = "call";
        try {
            steps.accept(builder);
            moment = "build";
            Topology topology = builder.build();
            moment = "driver";
            try (var driver = new TopologyTestDriver(topology, settings)) {
                moment = "record";
                driver.createInputTopic("in", new StringSerializer(), new StringSerializer())
                        .pipeInput("key", "value");
            }
            seen.add(name + ": ok");
        } catch (RuntimeException e) {
            seen.add(name + ": " + e.getClass().getSimpleName() + " at " + moment);
        }
    }

    private static KStream<String, String> in(StreamsBuilder builder) {
        return builder.stream("in");
    }

    private static KTable<String, String> versioned(StreamsBuilder builder) {
        return builder.table(
                "table", Materialized.<String, String>as(Stores.persistentVersionedKeyValueStore("versions", SECOND)));
    }

    private static KTable<String, String> filtered(KTable<String, String> table) {
        return table.filter((key, value) -> true);
    }

    private static void delayed(StreamsBuilder builder, KTable<String, String> table, int seconds) {
        in(builder)
                .join(
                        table,
                        JOIN,
                        Joined.<String, String, String>as("join").withGracePeriod(Duration.ofSeconds(seconds)));
    }

    private static StoreBuilder<?> store() {
        return Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("store"), Serdes.String(), Serdes.String());
    }
}
