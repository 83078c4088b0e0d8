package io.ottla.streams.oracle;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyConfig;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.errors.LogAndContinueExceptionHandler;
import org.apache.kafka.streams.errors.LogAndContinueProcessingExceptionHandler;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.state.DslKeyValueParams;
import org.apache.kafka.streams.state.KeyValueBytesStoreSupplier;
import org.apache.kafka.streams.test.TestRecord;

/** Lists what dead letters hold, and what upgrade.from, a TopologyConfig and a DslStoreSuppliers change. */
public final class OptionsScenario {
    private static final Serde<String> TEXT = Serdes.String();
    private static final List<String> SUPPLIED = new ArrayList<>();

    private OptionsScenario() {}

    /** Notes each store that it is asked for. */
    public static final class Noting extends BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers {
        @Override
        public KeyValueBytesStoreSupplier keyValueStore(DslKeyValueParams params) {
            SUPPLIED.add(params.name());
            return super.keyValueStore(params);
        }
    }

    public static List<String> run(int seed, String directory) {
        Properties settings = OptimizerScenario.settings(0, directory);
        return switch (seed) {
            case 0 -> deadLetters(settings);
            case 1 -> regrouped(settings, "3.4");
            case 2 -> regrouped(settings, "3.5");
            case 3 -> overridden(settings, "named");
            default -> overridden(settings, null);
        };
    }

    private static List<String> deadLetters(Properties settings) {
        settings.putAll(Map.of(
                "errors.dead.letter.queue.topic.name", "dead",
                "deserialization.exception.handler", LogAndContinueExceptionHandler.class,
                "processing.exception.handler", LogAndContinueProcessingExceptionHandler.class));
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(TEXT, Serdes.Integer())).foreach((key, value) -> {
            throw new IllegalStateException("no good");
        });
        List<String> seen = new ArrayList<>();
        try (var driver = new TopologyTestDriver(builder.build(), settings, Instant.EPOCH)) {
            for (String value : List.of("unreadable", "four")) {
                driver.createInputTopic("in", TEXT.serializer(), TEXT.serializer())
                        .pipeInput(new TestRecord<>("key", value, new RecordHeaders().add("trace", Utils.utf8(value))));
            }
            for (var letter : driver.createOutputTopic("dead", TEXT.deserializer(), TEXT.deserializer())
                    .readRecordsToList()) {
                seen.add(letter.key() + " " + letter.value() + " " + letter.timestamp());
                letter.headers()
                        .forEach(header -> seen.add(header.key()
                                + (header.key().endsWith("stacktrace") ? "" : Utils.utf8(header.value()))));
            }
        }
        return seen;
    }

    private static List<String> regrouped(Properties settings, String release) {
        settings.putAll(Map.of("upgrade.from", release, "dsl.store.suppliers.class", Noting.class));
        SUPPLIED.clear();
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(List.of("in0", "in1"))
                .toTable()
                .groupBy((key, value) -> KeyValue.pair(key, value))
                .count()
                .toStream()
                .to("out");
        return List.of(OptimizerScenario.pipe(builder.build(), settings), SUPPLIED.toString());
    }

    private static List<String> overridden(Properties settings, String name) {
        Properties overrides = new Properties();
        overrides.putAll(Map.of(
                "max.task.idle.ms",
                1000L,
                "task.timeout.ms",
                7L,
                "buffered.records.per.partition",
                9,
                "deserialization.exception.handler",
                LogAndContinueExceptionHandler.class));
        TopologyConfig config = new TopologyConfig(name, new StreamsConfig(settings), overrides);
        StreamsBuilder builder = new StreamsBuilder(config);
        builder.stream(List.of("in", "quiet"), Consumed.with(TEXT, Serdes.Integer()))
                .to("out");
        Topology topology = builder.build();
        List<String> seen = new ArrayList<>(
                List.of(topology.describe().toString(), config.taskTimeoutMs + " " + config.maxBufferedSize));
        try (var driver = new TopologyTestDriver(topology, settings)) {
            var in = driver.createInputTopic("in", TEXT.serializer(), TEXT.serializer());
            seen.add(ChecksScenario.failure(() -> in.pipeInput("key", "unreadable")));
            in.pipeInput("key", "four");
            seen.add(driver.producedTopicNames().toString());
            driver.advanceWallClockTime(Duration.ofSeconds(1));
            seen.add(driver.producedTopicNames().toString());
        }
        return seen;
    }
}
