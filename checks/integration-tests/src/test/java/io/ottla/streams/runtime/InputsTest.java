package io.ottla.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.TaskMetadata;
import org.apache.kafka.streams.errors.ErrorHandlerContext;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.errors.LogAndContinueProcessingExceptionHandler;
import org.apache.kafka.streams.errors.MissingSourceTopicException;
import org.apache.kafka.streams.errors.ProductionExceptionHandler;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Inputs that are quiet, deleted or truncated, and records that an output refuses. */
@Tag("system")
@Tag("part:streams")
class InputsTest extends OnCluster {
    private static final long HOUR_MS = 3_600_000;

    private final AtomicLong aheadMs = new AtomicLong();
    private final StreamsBuilder builder = new StreamsBuilder();
    private final List<String> seen = new CopyOnWriteArrayList<>();

    @Test
    void aQuietTableDelaysOnlyTheFirstBatchOfABacklog() {
        // Under at least once each jump of the clock would count as a freeze, which suspends the task.
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("max.task.idle.ms", HOUR_MS);
        createTopic(id + "-table");
        writeTo(id + "-table", "k");
        write(Collections.nCopies(20_000, "k").toArray(String[]::new));
        AtomicInteger joined = new AtomicInteger();
        builder.stream(id).join(builder.table(id + "-table"), (left, right) -> joined.incrementAndGet());
        try (var streams = withOwnClock()) {
            streams.start();
            await(() -> streams.state() == KafkaStreams.State.RUNNING
                    && activeTask(streams).endOffsets().get(new TopicPartition(id, 0)) >= 0);
            assertThat(joined).hasValue(0);
            // The clock stands again as soon as the first batch has run.
            await(() -> joined.get() > 0 || aheadMs.addAndGet(HOUR_MS) < 0);
            await(() -> joined.get() == 20_000);
        }
    }

    @Test
    void afterAFreezeNoRecordIsProcessedUntilTheGroupHasAnsweredTwice() {
        settings.put("heartbeat.interval.ms", 500);
        write("before", "after");
        List<Double> answers = new CopyOnWriteArrayList<>();
        AtomicReference<KafkaStreams> instance = new AtomicReference<>();
        builder.stream(id).foreach((key, value) -> {
            instance.get().metrics().values().stream()
                    .filter(metric -> metric.metricName().name().equals("heartbeat-total"))
                    .map(metric -> (Double) metric.metricValue())
                    .max(Double::compare)
                    .ifPresent(answers::add);
            aheadMs.set(HOUR_MS);
        });
        try (var streams = withOwnClock()) {
            instance.set(streams);
            streams.start();
            await(() -> answers.size() == 2);
        }
        assertThat(answers.get(1)).isGreaterThanOrEqualTo(answers.get(0) + 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"at_least_once", "exactly_once_v2"})
    void aDeletedTopicOfAPatternHoldsUpNoCommit(String guarantee) {
        settings.put("processing.guarantee", guarantee);
        settings.put("default.api.timeout.ms", 600_000);
        settings.put("max.block.ms", 600_000);
        createTopic(id + "-gone");
        writeTo(id + "-gone", "old");
        builder.<String, String>stream(Pattern.compile(id + "(-gone)?")).foreach((key, value) -> seen.add(key));
        KafkaStreams streams = start(builder);
        await(() -> committed(id + "-gone") == 1);
        Brokers.await(admin.deleteTopics(List.of(id + "-gone")).all());
        for (int count = 1; count <= 5; count++) {
            write("new");
            long expected = count;
            await(() -> committed(id) == expected);
        }
        await(() -> activeTasks(streams)
                .anyMatch(task -> task.topicPartitions().equals(Set.of(new TopicPartition(id, 0)))));
        assertThat(seen).hasSize(6);
    }

    @Test
    void aTopicThatIsDeletedBetweenItsRecordAndTheCommitIsLeftOut() {
        settings.put("default.api.timeout.ms", 600_000);
        createTopic(id + "-gone");
        writeTo(id + "-gone", "old");
        builder.<String, String>stream(Pattern.compile(id + "(-gone)?")).foreach((key, value) -> {
            if (key.equals("old")) {
                Brokers.await(admin.deleteTopics(List.of(id + "-gone")).all());
            }
            seen.add(key);
        });
        start(builder);
        await(() -> seen.contains("old"));
        write("new");
        await(() -> committed(id) == 1);
    }

    @Test
    void aDeletedTopicThatTheTopologyNamesEndsTheClient() throws Exception {
        settings.put("default.api.timeout.ms", 600_000);
        createTopic(id + "-gone");
        builder.stream(List.of(id, id + "-gone")).foreach((key, value) -> {});
        KafkaStreams streams = start(builder);
        await(() -> streams.state() == KafkaStreams.State.RUNNING);
        Brokers.await(admin.deleteTopics(List.of(id + "-gone")).all());
        write("new");
        assertThat(failure.get())
                .isInstanceOf(MissingSourceTopicException.class)
                .hasMessageContaining(id + "-gone");
    }

    @Test
    void aTruncatedInputGoesOnWhereTheLogsDiverge() {
        write("0", "1", "2", "3");
        TopicPartition input = new TopicPartition(id, 0);
        AtomicBoolean truncate = new AtomicBoolean();
        intercept("poll", (client, arguments) -> {
            if (truncate.getAndSet(false)) {
                throw new LogTruncationException(Map.of(input, 4L), Map.of(input, new OffsetAndMetadata(3)));
            }
            return null;
        });
        builder.<String, String>stream(id).foreach((key, value) -> seen.add(key));
        start(builder);
        await(() -> committed(id) == 4);
        // With the epoch, the next owner of the task notices a truncation too.
        assertThat(commits().get(input).leaderEpoch()).isPresent();
        truncate.set(true);
        await(() -> !truncate.get());
        write("4");
        await(() -> seen.contains("4"));
        assertThat(seen).containsExactly("0", "1", "2", "3", "3", "4");
    }

    @Test
    void aFailedGlobalThreadMakesNoStreamThreadSkipRecords() {
        settings.put("processing.exception.handler", LogAndContinueProcessingExceptionHandler.class);
        settings.put("default.dsl.store", "rocksDB");
        createTopic(id + "-global");
        writeTo(id + "-global", "1234");
        KStream<String, String> events = builder.stream(id);
        events.join(
                        builder.globalTable(id + "-global", Consumed.with(Serdes.String(), Serdes.Integer())),
                        (key, value) -> key,
                        (left, right) -> left)
                .foreach((key, value) -> seen.add(key));
        KafkaStreams streams = create(builder);
        streams.setUncaughtExceptionHandler(error -> {
            write("1234", "1234");
            await(() -> activeTask(streams).endOffsets().get(new TopicPartition(id, 0)) == 2);
            return StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        streams.start();
        write("1234");
        await(() -> committed(id) == 1);
        writeTo(id + "-global", "no integer");
        await(() -> streams.state() == KafkaStreams.State.ERROR);
        assertThat(committed(id)).isEqualTo(seen.size());
    }

    @Test
    void aClosedStoreIsNotSkipped() throws Exception {
        settings.put("processing.exception.handler", LogAndContinueProcessingExceptionHandler.class);
        write("a");
        builder.stream(id).foreach((key, value) -> {
            throw new InvalidStateStoreException("closed");
        });
        start(builder);
        assertThat(failure.get()).hasMessageContaining("closed");
        assertThat(committed(id)).isLessThan(1);
    }

    private KafkaStreams withOwnClock() {
        Time clock = (Time) wrap(
                Time.class, Time.SYSTEM, "milliseconds", (real, none) -> System.currentTimeMillis() + aheadMs.get());
        Properties properties = new Properties();
        properties.putAll(settings);
        return new KafkaStreams(builder.build(), properties, clients, clock);
    }

    private static TaskMetadata activeTask(KafkaStreams streams) {
        return activeTasks(streams).findFirst().orElseThrow();
    }

    /** Skips every record that cannot be sent. */
    public static final class Skipping implements ProductionExceptionHandler {
        @Override
        public Response handleError(
                ErrorHandlerContext context, ProducerRecord<byte[], byte[]> record, Exception exception) {
            return Response.resume();
        }

        @Override
        public void configure(Map<String, ?> configs) {}
    }

    @Test
    void aSkippedRecordThatTheBrokerRefusesCostsNoOther() {
        String table = id + "-table";
        Brokers.await(admin.createTopics(
                        List.of(new NewTopic(table, 1, (short) 1).configs(Map.of("cleanup.policy", "compact"))))
                .all());
        settings.put("production.exception.handler", Skipping.class);
        write(IntStream.range(0, 20_000).mapToObj(String::valueOf).toArray(String[]::new));
        // A compacted topic refuses a record without a key.
        builder.<String, String>stream(id)
                .selectKey((key, value) ->
                        Integer.parseInt(value) % 1_000 == 7 ? null : "key " + Integer.parseInt(value) % 3_000)
                .to(table);
        start(builder);
        await(() -> committed(id) == 20_000);

        Set<String> values = new HashSet<>();
        Map<String, Integer> last = new HashMap<>();
        try (var consumer = new KafkaConsumer<>(connection(), new StringDeserializer(), new StringDeserializer())) {
            TopicPartition partition = new TopicPartition(table, 0);
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(100)).forEach(one -> {
                    values.add(one.value());
                    last.put(one.key(), Integer.valueOf(one.value()));
                });
            }
        }
        assertThat(values.size()).isEqualTo(19_980);
        assertThat(last.values()).allMatch(value -> value >= 17_000);
    }

    /** A fetch delivers one partition after another, and each thread has its own producer. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aBacklogThatIsRegroupedBeforeAWindowCountsInFull(int threads) {
        String input = id + "-hour";
        Brokers.await(
                admin.createTopics(List.of(new NewTopic(input, 4, (short) 1))).all());
        long startMs = System.currentTimeMillis() - Duration.ofHours(2).toMillis();
        int records = 72_000;
        try (var producer = new KafkaProducer<>(connection(), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < records; i++) {
                producer.send(new ProducerRecord<>(input, i % 4, startMs + i * 50L, "k", "g" + i % 7));
            }
        }
        AtomicInteger arrived = new AtomicInteger();
        AtomicInteger counted = new AtomicInteger();
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(input)
                .selectKey((_, group) -> group)
                .repartition()
                .peek((_, _) -> arrived.incrementAndGet())
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMinutes(1), Duration.ofMinutes(1)))
                .aggregate(() -> "", (_, _, _) -> "" + counted.incrementAndGet());
        settings.put("num.stream.threads", threads);

        KafkaStreams streams = start(builder);
        await(() -> arrived.get() == records);
        streams.close();

        assertThat(counted).hasValue(records);
    }
}
