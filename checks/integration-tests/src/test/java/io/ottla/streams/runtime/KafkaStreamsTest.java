package io.ottla.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.OttlaCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.MissingSourceTopicException;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.query.KeyQuery;
import org.apache.kafka.streams.query.StateQueryRequest;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("nodes")
@Tag("part:streams")
@Timeout(90)
@io.ottla.testkit.OttlaTest(shared = true)
class KafkaStreamsTest {
    private static final int RECORDS = 2000;
    private final String id = "app" + UUID.randomUUID();
    private final AtomicInteger seen = new AtomicInteger();
    private final AtomicInteger failAt = new AtomicInteger(-1);

    private KafkaStreams counter(OttlaCluster cluster, Path folder, String guarantee, String store) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(id, Consumed.with(Serdes.String(), Serdes.String()))
                .peek((key, value) -> {
                    if (seen.incrementAndGet() == failAt.get()) {
                        throw new IllegalStateException("planned failure");
                    }
                })
                .groupByKey()
                .count(Materialized.as(store));
        return new KafkaStreams(
                builder.build(),
                new StreamsConfig(Map.of(
                        "application.id",
                        id,
                        "bootstrap.servers",
                        cluster.bootstrapServers(),
                        "state.dir",
                        folder.toString(),
                        "processing.guarantee",
                        guarantee,
                        "statestore.cache.max.bytes",
                        "0",
                        "commit.interval.ms",
                        "100")));
    }

    /** Writes many records of one key, then a marker to the same partition. */
    private void fill(OttlaCluster cluster) {
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrapServers());
        try (Admin admin = Admin.create(settings);
                var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            Brokers.await(
                    admin.createTopics(List.of(new NewTopic(id, 2, (short) 1))).all());
            for (int i = 0; i <= RECORDS; i++) {
                producer.send(new ProducerRecord<>(id, 0, i < RECORDS ? "k" : "end", "v"));
            }
        }
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await()
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .atMost(Duration.ofSeconds(80))
                .until(condition);
    }

    private static long count(KafkaStreams streams, String key) {
        var result = streams.query(StateQueryRequest.inStore("counts")
                        .withQuery(KeyQuery.<String, Long>withKey(key))
                        .requireActive())
                .getOnlyPartitionResult();
        return result == null ? 0 : result.getResult();
    }

    private static void assertExact(KafkaStreams streams) {
        await(() -> count(streams, "end") == 1);
        assertThat(count(streams, "k")).isEqualTo(RECORDS);
    }

    private static Throwable failureOf(KafkaStreams streams) throws Exception {
        try (streams) {
            CompletableFuture<Throwable> failure = new CompletableFuture<>();
            streams.setUncaughtExceptionHandler(error -> {
                failure.complete(error);
                return StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
            });
            streams.start();
            await(() -> streams.state() == KafkaStreams.State.ERROR);
            return failure.get();
        }
    }

    @Test
    void aFailedThreadCountsNothingTwice(OttlaCluster cluster, @TempDir Path folder) throws Exception {
        fill(cluster);
        failAt.set(RECORDS / 2);
        try (KafkaStreams streams = counter(cluster, folder, "exactly_once_v2", "counts")) {
            streams.setUncaughtExceptionHandler(
                    error -> StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse.REPLACE_THREAD);
            streams.start();
            assertExact(streams);
            assertThat(seen.get()).isGreaterThan(RECORDS + 1);
        }
    }

    @Test
    void aSecondInstanceTakesOverAndARenamedStoreIsRefused(OttlaCluster cluster, @TempDir Path folder)
            throws Exception {
        fill(cluster);
        try (KafkaStreams second = counter(cluster, folder.resolve("b"), "at_least_once", "counts")) {
            try (KafkaStreams first = counter(cluster, folder.resolve("a"), "at_least_once", "counts")) {
                first.start();
                assertExact(first);
                second.start();
                await(() -> second.state() == KafkaStreams.State.RUNNING);
                assertThat(second.metadataForLocalThreads().iterator().next().activeTasks())
                        .hasSize(1);
            }
            assertExact(second);
        }
        assertThat(seen.get()).isEqualTo(RECORDS + 1);
        assertThat(failureOf(counter(cluster, folder, "at_least_once", "renamed")))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("counts-changelog");
    }

    @Test
    void aMissingInputEndsTheClient(OttlaCluster cluster, @TempDir Path folder) throws Exception {
        assertThat(failureOf(counter(cluster, folder, "at_least_once", "counts")))
                .isInstanceOf(MissingSourceTopicException.class)
                .hasMessageContaining(id);
    }
}
