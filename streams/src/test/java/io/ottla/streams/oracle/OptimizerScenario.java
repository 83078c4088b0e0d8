package io.ottla.streams.oracle;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.TreeSet;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyConfig;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.kstream.CogroupedKStream;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.ValueJoiner;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;

/** Builds a random graph of the steps that matter to the optimizer, each below any earlier one, and pipes records through it. */
public final class OptimizerScenario {
    /** The result for a shape at which Kafka's optimizer fails. This library runs those. */
    static final String OPTIMIZER_FAILS = "optimizer fails";

    private static final ValueJoiner<String, String, String> JOIN = RandomTopology::both;

    private final List<KStream<String, String>> streams = new ArrayList<>();
    private final List<KGroupedStream<String, String>> groups = new ArrayList<>();
    private final Random random;
    private final StreamsBuilder builder;
    private int names;

    private OptimizerScenario(int seed, Properties settings) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        builder = new StreamsBuilder(new TopologyConfig(new StreamsConfig(settings)));
        streams.add(builder.stream("in0"));
        streams.add(builder.stream("in1"));
        for (int i = 3 + seed % 8; i > 0; i--) {
            streams.add(step(pick()));
        }
        reduce(streams.get(streams.size() - 1).groupByKey()).to("out");
    }

    public static Properties settings(int seed, String directory) {
        Properties settings = new Properties();
        settings.putAll(Map.of(
                "application.id",
                "app",
                "bootstrap.servers",
                "unused.invalid:9092",
                "state.dir",
                directory,
                "default.key.serde",
                Serdes.StringSerde.class,
                "default.value.serde",
                Serdes.StringSerde.class,
                "dsl.store.suppliers.class",
                BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class,
                "topology.optimization",
                seed % 6 == 5 ? "none" : "all",
                "__enable.process.processValue.fix__",
                seed % 5 == 4));
        return settings;
    }

    public static Topology topology(int seed, Properties settings) {
        return new OptimizerScenario(seed, settings).builder.build(settings);
    }

    public static String run(int seed, String directory) {
        Properties settings = settings(seed, directory);
        Topology topology;
        try {
            topology = topology(seed, settings);
        } catch (TopologyException refused) {
            return "refused";
        } catch (StreamsException | IllegalStateException e) {
            return OPTIMIZER_FAILS;
        }
        return topology.describe() + pipe(topology, settings);
    }

    /** Lists the records of every topic, the internal ones too. */
    public static String pipe(Topology topology, Properties settings) {
        StringBuilder seen = new StringBuilder();
        Serde<String> text = Serdes.String();
        try (var driver = new TopologyTestDriver(topology, settings, Instant.EPOCH)) {
            for (int i = 0; i < 6; i++) {
                driver.createInputTopic("in" + i % 2, text.serializer(), text.serializer())
                        .pipeInput("k" + i % 3, "v" + i, 10L * i);
            }
            for (String topic : new TreeSet<>(driver.producedTopicNames())) {
                var records = driver.createOutputTopic(
                        topic, Serdes.Bytes().deserializer(), Serdes.Bytes().deserializer());
                seen.append(topic).append(records.readKeyValuesToList()).append('\n');
            }
        }
        return seen.toString();
    }

    /** Prefers the newest streams, so that chains grow. */
    private KStream<String, String> pick() {
        return streams.get(streams.size() - 1 - random.nextInt(1 + random.nextInt(streams.size())));
    }

    private KStream<String, String> step(KStream<String, String> input) {
        JoinWindows windows = JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofMillis(10));
        return switch (random.nextInt(18)) {
            case 0, 1, 2 -> RandomTopology.rekey(input);
            case 3, 4 -> input.process(Marker::new);
            case 5, 6 -> input.merge(pick());
            case 7 -> input.filter((key, value) -> !"v0".equals(value));
            case 8 -> input.mapValues(value -> value + "m");
            case 9 -> reduce(input.groupByKey());
            case 10 -> sideBranch(input, reduce(input.groupByKey()));
            case 11 -> input.repartition();
            case 12 -> input.join(pick(), JOIN, windows);
            case 13 -> input.leftJoin(pick().toTable(), JOIN);
            case 14 -> {
                groups.add(input.groupByKey(Grouped.as("g" + names++)));
                yield sideBranch(input, reduce(groups.get(groups.size() - 1)));
            }
            case 15 -> groups.isEmpty() ? input : reduce(groups.get(random.nextInt(groups.size())));
            case 16 -> RandomSteps.marked(input);
            default -> {
                CogroupedKStream<String, String> both =
                        input.groupByKey().cogroup((key, value, sum) -> RandomTopology.both(sum, value));
                yield sideBranch(
                        both.aggregate(() -> "").toStream(),
                        both.aggregate(() -> "").toStream());
            }
        };
    }

    private KStream<String, String> sideBranch(KStream<String, String> main, KStream<String, String> side) {
        side.to("side" + names++);
        return main;
    }

    private static KStream<String, String> reduce(KGroupedStream<String, String> group) {
        return group.reduce(RandomTopology::both).toStream();
    }

    /** Marks each value, so that a repartition topic shows on which side of it the processor runs. */
    static final class Marker extends ContextualProcessor<String, String, String, String> {
        @Override
        public void process(Record<String, String> record) {
            context().forward(record.withValue(record.value() + "p"));
        }
    }
}
