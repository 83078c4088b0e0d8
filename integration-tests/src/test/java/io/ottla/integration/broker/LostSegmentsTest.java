package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No hole is served or copied, and a damaged replica is copied again from an intact one (safety rule R11). */
@Tag("faults")
@Tag("part:broker")
class LostSegmentsTest {
    private static final TopicPartition ORDERS = new TopicPartition(OperatedNodes.TOPIC, 0);
    private static final int RECORDS = 60;

    @TempDir
    Path root;

    @Test
    void replicasThatLostDifferentSegmentsKeepWhatTheyHaveUntilOneIsIntact() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(root, 3)) {
            nodes.start(1, 2, 3);
            fill(nodes);
            nodes.awaitWhole(3, RECORDS);
            nodes.awaitVoters(1, 2, 3);
            long bytes = logBytes(nodes, 1);
            nodes.stop(3, 2, 1);

            Files.delete(segment(nodes, 1, 20));
            Files.delete(segment(nodes, 2, 0));
            Path saved = nodes.takeAway(segment(nodes, 3, 30));
            nodes.start(1, 2, 3);
            nodes.awaitWhole(3, RECORDS);
            for (int id = 1; id <= 3; id++) {
                assertThat(health(nodes, id)).contains("damaged_replica", "a segment file is missing");
                assertThat(logBytes(nodes, id)).isEqualTo(bytes * 5 / 6);
            }

            try (var reader = reader(nodes)) {
                List<Long> read = new ArrayList<>();
                nodes.stop(3);
                Files.move(saved, segment(nodes, 3, 30));
                reader.poll(Duration.ofSeconds(1)).forEach(record -> read.add(record.offset()));
                nodes.start(3);

                await().atMost(OperatedNodes.PATIENCE).until(() -> {
                    reader.poll(Duration.ofMillis(100)).forEach(record -> read.add(record.offset()));
                    return read.contains(RECORDS - 1L);
                });
                assertThat(read)
                        .containsExactlyElementsOf(
                                LongStream.range(0, RECORDS).boxed().toList());
            }
            await().atMost(OperatedNodes.PATIENCE).ignoreExceptions().untilAsserted(() -> {
                for (int id = 1; id <= 3; id++) {
                    assertThat(logBytes(nodes, id)).isEqualTo(bytes);
                    assertThat(health(nodes, id)).doesNotContain("damaged_replica");
                }
            });
            nodes.awaitWhole(3, RECORDS);
        }
    }

    /** Six segments of ten records. */
    private static void fill(OperatedNodes nodes) throws Exception {
        try (Admin admin = nodes.admin()) {
            NewTopic topic = new NewTopic(OperatedNodes.TOPIC, Map.of(0, List.of(1, 2, 3)))
                    .configs(Map.of("min.insync.replicas", "2", "segment.bytes", "1048576"));
            admin.createTopics(List.of(topic)).all().get();
        }
        nodes.awaitWhole(3, 0);
        Map<String, Object> config = Map.of("bootstrap.servers", nodes.bootstrap());
        try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int number = 0; number < RECORDS; number++) {
                producer.send(new ProducerRecord<>(OperatedNodes.TOPIC, new byte[100_000]))
                        .get();
            }
        }
    }

    private static KafkaConsumer<byte[], byte[]> reader(OperatedNodes nodes) {
        var reader = new KafkaConsumer<>(
                Map.of("bootstrap.servers", nodes.bootstrap()),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        reader.assign(List.of(ORDERS));
        reader.seekToBeginning(List.of(ORDERS));
        return reader;
    }

    private static String health(OperatedNodes nodes, int id) throws Exception {
        URI ready = URI.create("http://" + nodes.options(id).http() + "/health/ready");
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(ready).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    private static Path segment(OperatedNodes nodes, int id, long offset) {
        return nodes.data(id).resolve("data").resolve(ORDERS.toString()).resolve("%020d.log".formatted(offset));
    }

    private static long logBytes(OperatedNodes nodes, int id) throws IOException {
        try (Stream<Path> files = Files.list(segment(nodes, id, 0).getParent())) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }
}
