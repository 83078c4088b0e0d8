package io.ottla.streams.oracle;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.errors.ErrorHandlerContext;
import org.apache.kafka.streams.errors.LogAndContinueExceptionHandler;
import org.apache.kafka.streams.errors.LogAndContinueProcessingExceptionHandler;
import org.apache.kafka.streams.errors.ProductionExceptionHandler;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.processor.TimestampExtractor;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.test.TestRecord;

/**
 * A topology whose extractor, serdes and processors throw, under a drawn set of handlers. Each value names the place that fails on it.
 * Lists the outputs, the dead letters, the dropped records, and the failure that would end the client.
 */
public final class FailuresScenario {
    private static final Serde<String> TEXT = Serdes.String();
    private static final List<String> FAULTS =
            List.of("read", "time", "negative", "write", "cast", "step0", "step1", "step2");

    private static final Serde<String> PICKY = Serdes.serdeFrom(
            (topic, text) -> {
                if (text != null && text.startsWith("cast")) {
                    throw new ClassCastException("cast");
                }
                return text == null ? null : Utils.utf8(unless("write", text));
            },
            (topic, bytes) -> bytes == null ? null : unless("read", Utils.utf8(bytes)));

    private FailuresScenario() {}

    /** Fails on one value, and drops another. */
    public static final class Times implements TimestampExtractor {
        @Override
        public long extract(ConsumerRecord<Object, Object> record, long partitionTime) {
            return unless("time", (String) record.value()).startsWith("negative") ? -1 : record.timestamp();
        }
    }

    /** Skips what cannot be serialized. */
    public static final class Skipping implements ProductionExceptionHandler {
        @Override
        @SuppressWarnings("rawtypes") // As in the interface.
        public Response handleSerializationError(
                ErrorHandlerContext context,
                ProducerRecord record,
                Exception cause,
                SerializationExceptionOrigin part) {
            return Response.resume();
        }

        @Override
        public void configure(Map<String, ?> settings) {}
    }

    private static String unless(String place, String value) {
        if (value.startsWith(place)) {
            throw new IllegalStateException(place);
        }
        return value;
    }

    public static String run(int seed, String directory) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        Properties settings = settings(random, directory);
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> stream = builder.stream("in", Consumed.with(TEXT, PICKY));
        for (int step = 0, steps = random.nextInt(4); step < steps; step++) {
            stream = step(random, builder, stream, step);
        }
        stream.to("out", Produced.with(TEXT, PICKY));
        if (random.nextBoolean()) {
            stream.to("second", Produced.with(TEXT, TEXT));
        }
        var topology = builder.build();
        List<String> seen = new ArrayList<>(List.of(topology.describe().toString()));
        List<String> topics = new ArrayList<>(List.of("in", "in"));
        List.of("rows0", "rows1", "rows2").stream()
                .filter(seen.get(0)::contains)
                .forEach(topics::add);
        try (var driver = new TopologyTestDriver(topology, settings, Instant.EPOCH)) {
            boolean runs = true;
            for (int number = 0; runs && number < 25; number++) {
                String value = (random.nextInt(3) == 0 ? FAULTS.get(random.nextInt(FAULTS.size())) : "good") + number;
                // Kafka's driver skips an unreadable global row under any handler. Its client does not.
                boolean mayBeRow =
                        !value.startsWith("read") || settings.containsKey("deserialization.exception.handler");
                runs = pipe(
                        driver,
                        mayBeRow ? topics.get(random.nextInt(topics.size())) : "in",
                        "k" + random.nextInt(2),
                        value,
                        seen);
            }
            driver.advanceWallClockTime(Duration.ofSeconds(40));
            driver.metrics().forEach((name, metric) -> {
                if (name.name().equals("dropped-records-rate")
                        && "0_0".equals(name.tags().get("task-id"))) {
                    seen.add("dropped " + metric.metricValue());
                }
            });
        }
        return String.join("\n", seen);
    }

    private static Properties settings(Random random, String directory) {
        Properties settings = new Properties();
        settings.putAll(Map.of("application.id", "app", "state.dir", directory));
        settings.put("default.timestamp.extractor", Times.class);
        settings.put("default.key.serde", Serdes.StringSerde.class);
        if (random.nextInt(4) > 0) {
            settings.put("deserialization.exception.handler", LogAndContinueExceptionHandler.class);
        }
        if (random.nextInt(4) > 0) {
            settings.put("processing.exception.handler", LogAndContinueProcessingExceptionHandler.class);
        }
        if (random.nextBoolean()) {
            settings.put("production.exception.handler", Skipping.class);
        }
        if (random.nextBoolean()) {
            settings.put("errors.dead.letter.queue.topic.name", "dead");
        }
        if (random.nextBoolean()) {
            settings.put("statestore.cache.max.bytes", 0);
        }
        return settings;
    }

    private static KStream<String, String> step(
            Random random, StreamsBuilder builder, KStream<String, String> stream, int number) {
        String place = "step" + number;
        return switch (random.nextInt(4)) {
            case 0 -> stream.mapValues(value -> unless(place, value));
            case 1 -> stream.flatMapValues(value -> List.of(unless(place, value), "copy of " + value));
            case 2 ->
                stream.groupByKey(Grouped.with(TEXT, TEXT))
                        .reduce(
                                (before, value) -> unless(place, value),
                                Materialized.<String, String>as(Stores.inMemoryKeyValueStore(place))
                                        .withValueSerde(TEXT))
                        .toStream();
            default ->
                stream.leftJoin(
                        builder.globalTable(
                                "rows" + number,
                                Consumed.with(TEXT, PICKY),
                                Materialized.<String, String>as(Stores.inMemoryKeyValueStore(place))
                                        .withLoggingDisabled()),
                        (key, value) -> key,
                        (value, row) -> unless(place, value) + " with " + row);
        };
    }

    /** Returns whether the client would still run. */
    private static boolean pipe(TopologyTestDriver driver, String topic, String key, String value, List<String> seen) {
        seen.add("> " + topic + " " + key + " " + value);
        try {
            driver.createInputTopic(topic, TEXT.serializer(), TEXT.serializer()).pipeInput(key, value, seen.size());
        } catch (RuntimeException failure) {
            Throwable root = failure;
            while (root.getCause() != null) {
                root = root.getCause();
            }
            seen.add("fails with " + root);
            return false;
        }
        for (String output : new TreeSet<>(driver.producedTopicNames())) {
            if (!output.endsWith("-changelog")) {
                driver.createOutputTopic(output, TEXT.deserializer(), TEXT.deserializer())
                        .readRecordsToList()
                        .forEach(record -> seen.add(output + " " + describe(record)));
            }
        }
        return true;
    }

    /** The wording of messages is our own. */
    private static String describe(TestRecord<String, String> record) {
        StringBuilder text = new StringBuilder(record.key() + " " + record.value() + " " + record.timestamp());
        for (Header header : record.headers()) {
            boolean isText = header.key().endsWith("stacktrace") || header.key().endsWith("message");
            text.append(' ').append(header.key()).append('=').append(isText ? "" : Utils.utf8(header.value()));
        }
        return text.toString();
    }
}
