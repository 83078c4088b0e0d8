package io.ottla.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.processor.StateRestoreListener;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With default settings, a restart opens no closed window and keeps no deleted entry. */
@Tag("system")
@Tag("part:streams")
class RestartResultsTest extends OnCluster {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Grouped<String, String> TEXTS = Grouped.with(Serdes.String(), Serdes.String());

    private final List<String> results = new CopyOnWriteArrayList<>();
    private final long base = System.currentTimeMillis() / 60_000 * 60_000 - 60_000;

    @ParameterizedTest
    @ValueSource(strings = {"tumbling", "sliding", "session"})
    void aLateRecordAfterARestartGivesNoSecondResult(String kind) {
        Supplier<StreamsBuilder> counting = () -> {
            StreamsBuilder builder = new StreamsBuilder();
            windowed(builder.<String, String>stream(id).groupByKey(TEXTS), kind)
                    .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                    .toStream()
                    .foreach((window, count) -> results.add(window.key() + count));
            return builder;
        };
        send("a", 100);
        send("b", 5_000);
        KafkaStreams first = start(counting.get());
        await(() -> committed(id) == 2);
        first.close();

        send("a", 100);
        send("c", 10_000);
        start(counting.get());
        await(() -> committed(id) == 4);

        // The sliding window of the last record ends with it.
        assertThat(results).isEqualTo(kind.equals("sliding") ? List.of("a1", "b1", "c1") : List.of("a1", "b1"));
    }

    private static KTable<Windowed<String>, Long> windowed(KGroupedStream<String, String> groups, String kind) {
        return switch (kind) {
            case "tumbling" ->
                groups.windowedBy(TimeWindows.ofSizeWithNoGrace(SECOND)).count();
            case "sliding" ->
                groups.windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(SECOND))
                        .count();
            default ->
                groups.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(SECOND))
                        .count();
        };
    }

    /** An operator behind a filter has an earlier time than its task. */
    @Test
    void aRecordThatWouldHaveCountedCountsAfterARestartToo() {
        Supplier<StreamsBuilder> counting = () -> {
            StreamsBuilder builder = new StreamsBuilder();
            windowed(
                            builder.<String, String>stream(id)
                                    .filter((key, value) -> key.equals("a"))
                                    .groupByKey(TEXTS),
                            "tumbling")
                    .toStream()
                    .foreach((window, count) -> results.add(window.key() + count));
            return builder;
        };
        send("a", 100);
        send("b", 5_000);
        KafkaStreams first = start(counting.get());
        await(() -> committed(id) == 2);
        first.close();

        send("a", 200);
        start(counting.get());
        await(() -> committed(id) == 3);

        assertThat(results).containsExactly("a1", "a2");
    }

    /** So does a link whose mirror lacks the group's last records. */
    @Test
    void recordsThatAreReadAgainAreNotLateIfTheOffsetWasLoweredWithItsMetadata() {
        Supplier<StreamsBuilder> counting = () -> {
            StreamsBuilder builder = new StreamsBuilder();
            windowed(builder.<String, String>stream(id).groupByKey(TEXTS), "tumbling")
                    .toStream()
                    .foreach((window, count) -> results.add(window.key()));
            return builder;
        };
        send("a", 100);
        send("b", 5_000);
        KafkaStreams first = start(counting.get());
        await(() -> committed(id) == 2);
        first.close();
        TopicPartition input = new TopicPartition(id, 0);
        Brokers.await(admin.alterConsumerGroupOffsets(
                        id,
                        Map.of(
                                input,
                                new OffsetAndMetadata(0, commits().get(input).metadata())))
                .all());

        start(counting.get());
        await(() -> committed(id) == 2);

        assertThat(results).containsExactly("a", "b", "a", "b");
    }

    private void send(String key, long ms) {
        try (var producer = new KafkaProducer<>(connection(), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(id, 0, base + ms, key, key));
        }
    }

    /** The files of a topic that has stood still too, or that is not compacted, lack nothing. */
    @ParameterizedTest
    @CsvSource({"compact,true,0", "compact,false,1", "delete,true,1"})
    void filesThatAreOlderThanDeletionsLastAreRestoredAnew(String policy, boolean goesOn, long restoredFrom)
            throws IOException {
        String topic = id + "-rows";
        Brokers.await(
                admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(Map.of("cleanup.policy", policy))))
                        .all());
        Supplier<StreamsBuilder> table = () -> {
            StreamsBuilder builder = new StreamsBuilder();
            builder.globalTable(topic, Materialized.as("store"));
            return builder;
        };
        writeTo(topic, "a");
        KafkaStreams first = start(table.get());
        awaitValue(first, "a", "a");
        first.close();
        if (goesOn) {
            writeTo(topic, "b");
        }
        try (Stream<Path> files = Files.walk(folder)) {
            files.filter(file -> file.endsWith("checkpoint"))
                    .forEach(file -> assertThat(file.toFile()
                                    .setLastModified(base - Duration.ofHours(25).toMillis()))
                            .isTrue());
        }

        KafkaStreams second = create(table.get());
        Starts starts = new Starts();
        second.setGlobalStateRestoreListener(starts);
        second.start();

        assertThat(starts.from).hasValue(restoredFrom);
        awaitValue(second, "a", "a");
    }

    private static final class Starts implements StateRestoreListener {
        final AtomicLong from = new AtomicLong(-1);

        @Override
        public void onRestoreStart(TopicPartition partition, String store, long start, long end) {
            from.set(start);
        }

        @Override
        public void onBatchRestored(TopicPartition partition, String store, long last, long count) {}

        @Override
        public void onRestoreEnd(TopicPartition partition, String store, long count) {}
    }
}
