package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.server.cli.Ran;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No hole is served or copied, and a damaged replica is repaired from the others (safety rule R11). */
@Tag("faults")
@Tag("part:broker")
class DamagedReplicasTest {
    private static final TopicPartition ORDERS = new TopicPartition(OperatedNodes.TOPIC, 0);
    private static final ConfigResource TOPIC = new ConfigResource(ConfigResource.Type.TOPIC, OperatedNodes.TOPIC);
    private static final int RECORDS = 60;

    @TempDir
    Path root;

    @Test
    void threeReplicasThatAreDamagedInDifferentPlacesLoseNothing() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(root, 3)) {
            nodes.start(1, 2, 3);
            fill(nodes, "delete");
            nodes.awaitVoters(1, 2, 3);
            byte[] whole = content(nodes, 1);
            nodes.stop(3, 2, 1);
            Files.delete(segment(nodes, 1, 20));
            Files.delete(segment(nodes, 2, 0));
            for (int id = 1; id <= 3; id++) {
                flip(segment(nodes, id, 40), id * 250_000);
            }
            Files.write(segment(nodes, 3, 30), Arrays.copyOf(Files.readAllBytes(segment(nodes, 3, 30)), 450_000));

            nodes.start(1, 2, 3);

            assertThat(readAll(nodes)).hasSize(RECORDS);
            await().atMost(OperatedNodes.PATIENCE)
                    .until(() -> check(nodes, "orders").exitCode() == 0);
            awaitRepaired(nodes, whole);

            // Nobody reads a follower, so only the background check finds this.
            int follower = nodes.partition().leader().id() % 3 + 1;
            flip(segment(nodes, follower, 10), 777);
            set(nodes, "ottla.log.check.interval.ms", "2000");
            awaitRepaired(nodes, whole);
            set(nodes, "ottla.log.check.interval.ms", "0");
            assertThat(get(nodes, follower, "/metrics"))
                    .containsPattern("ottla_log_repairs_total [1-9]")
                    .containsPattern("ottla_log_damage_found_total [1-9]")
                    .containsPattern("ottla_log_checked_bytes_total [1-9]");
            await().atMost(OperatedNodes.PATIENCE)
                    .untilAsserted(() -> assertThat(get(nodes, follower, "/console/api/overview"))
                            .containsPattern("\"repairs\":[1-9]"));

            for (int id = 1; id <= 3; id++) {
                flip(segment(nodes, id, 10), 777);
            }
            Ran checked = check(nodes, "orders --partition 0");
            assertThat(checked.exitCode()).isEqualTo(1);
            assertThat(checked.output()).contains("offsets 10 to 10 are gone", "3 replicas, and found 3 faults");
            await().atMost(OperatedNodes.PATIENCE)
                    .until(() -> get(nodes, 1, "/health/ready").contains("damaged_replica"));
            assertThat(check(nodes, "missing").output()).contains("Topic missing does not exist");
        }
    }

    @Test
    void aDamagedReplicaOfACompactedTopicIsCopiedAsAWholeAndItsOldFilesAreKept() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(root, 3)) {
            nodes.start(1, 2, 3);
            fill(nodes, "compact");
            byte[] whole = content(nodes, 1);
            flip(segment(nodes, 1, 20), 777);

            assertThat(check(nodes, "").exitCode()).isEqualTo(1);

            awaitRepaired(nodes, whole);
            assertThat(segment(nodes, 1, 0).getParent().getParent())
                    .isDirectoryContaining(folder -> folder.toString().endsWith("-stray"));
        }
    }

    @Test
    void anOldCompactedLogIsGivenUpOnlyBesideALeaderThatIsIntact() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(root, 3)) {
            IntStream.of(1, 2, 3).forEach(id -> nodes.set(id, "log.cleaner.backoff.ms", "100"));
            nodes.start(1, 2, 3);
            fill(nodes, "compact");
            byte[] old = content(nodes, 3);
            nodes.stop(3);
            write(nodes, number -> RECORDS);
            set(nodes, TOPIC, "delete.retention.ms", "1");
            set(nodes, TOPIC, "min.compaction.lag.ms", "0");
            await().atMost(OperatedNodes.PATIENCE)
                    .ignoreExceptions()
                    .until(() ->
                            content(nodes, 1).length < old.length * 1.3 && content(nodes, 2).length < old.length * 1.3);
            flip(segment(nodes, 1, 20), 777);
            flip(segment(nodes, 2, 20), 777);
            assertThat(check(nodes, "").exitCode()).isEqualTo(1);

            nodes.start(3);

            await().atMost(OperatedNodes.PATIENCE)
                    .untilAsserted(() -> assertThat(get(nodes, 3, "/health/ready"))
                            .contains("stalled_follower", "delete.retention.ms"));
            assertThat(Arrays.mismatch(content(nodes, 3), old)).isEqualTo(-1);

            nodes.stop(1, 2);
            flip(segment(nodes, 1, 20), 777);
            flip(segment(nodes, 2, 20), 777);
            nodes.start(1, 2);

            nodes.awaitWhole(3, 2 * RECORDS);
            assertThat(segment(nodes, 3, 0).getParent().getParent())
                    .isDirectoryContaining(folder -> folder.toString().endsWith("-stray"));
        }
    }

    /** The leader has just written the segment, and takes it for cached. Its last batch moves from offset 29 to 31. */
    @Test
    void aNewReplicaCopiesNoGapThatAWrongOffsetMakes() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(root, 3)) {
            nodes.start(1, 2, 3);
            fill(nodes, "delete");
            byte[] whole = content(nodes, 1);
            nodes.stop(3);
            Utils.delete(segment(nodes, 3, 0).getParent().toFile());
            try (RandomAccessFile open =
                    new RandomAccessFile(segment(nodes, 1, 20).toFile(), "rw")) {
                open.seek(open.length() / 10 * 9);
                open.writeLong(31);
            }

            nodes.start(3);

            awaitRepaired(nodes, whole);
        }
    }

    private static Ran check(OperatedNodes nodes, String arguments) {
        return Ran.command("partition check --url http://" + nodes.options(2).http() + " " + arguments, "");
    }

    private static void awaitRepaired(OperatedNodes nodes, byte[] whole) {
        await().atMost(OperatedNodes.PATIENCE).ignoreExceptions().untilAsserted(() -> {
            for (int id = 1; id <= 3; id++) {
                assertThat(Arrays.mismatch(content(nodes, id), whole))
                        .as("where node %d differs", id)
                        .isEqualTo(-1);
                assertThat(get(nodes, id, "/health/ready")).doesNotContain("damaged_replica");
            }
        });
        nodes.awaitWhole(3, RECORDS);
    }

    private static void flip(Path file, int position) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.seek(position);
            int old = open.read();
            open.seek(position);
            open.write(old ^ 1);
        }
    }

    private static void set(OperatedNodes nodes, String name, String value) throws Exception {
        set(nodes, new ConfigResource(ConfigResource.Type.BROKER, ""), name, value);
    }

    private static void set(OperatedNodes nodes, ConfigResource resource, String name, String value) throws Exception {
        try (Admin admin = nodes.admin()) {
            AlterConfigOp change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(resource, List.of(change)))
                    .all()
                    .get();
        }
    }

    /** The consumer checks each batch's checksum, and fails at a wrong one. */
    private static List<Long> readAll(OperatedNodes nodes) {
        List<Long> read = new ArrayList<>();
        try (var reader = reader(nodes)) {
            await().atMost(OperatedNodes.PATIENCE).until(() -> {
                reader.poll(Duration.ofMillis(100)).forEach(record -> read.add(record.offset()));
                return read.contains(RECORDS - 1L);
            });
        }
        return read;
    }

    /** Six segments of ten records. */
    private static void fill(OperatedNodes nodes, String policy) throws Exception {
        try (Admin admin = nodes.admin()) {
            NewTopic topic = new NewTopic(OperatedNodes.TOPIC, Map.of(0, List.of(1, 2, 3)))
                    .configs(Map.of(
                            "min.insync.replicas",
                            "2",
                            "segment.bytes",
                            "1048576",
                            "cleanup.policy",
                            policy,
                            "min.compaction.lag.ms",
                            "86400000"));
            admin.createTopics(List.of(topic)).all().get();
        }
        nodes.awaitWhole(3, 0);
        write(nodes, number -> number);
        nodes.awaitWhole(3, RECORDS);
    }

    private static void write(OperatedNodes nodes, IntUnaryOperator keyOf) throws Exception {
        Map<String, Object> config = Map.of("bootstrap.servers", nodes.bootstrap());
        try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int number = 0; number < RECORDS; number++) {
                producer.send(new ProducerRecord<>(
                                OperatedNodes.TOPIC, new byte[] {(byte) keyOf.applyAsInt(number)}, new byte[100_000]))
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

    private static String get(OperatedNodes nodes, int id, String path) throws Exception {
        URI uri = URI.create("http://" + nodes.options(id).http() + path);
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    private static Path segment(OperatedNodes nodes, int id, long offset) {
        return nodes.data(id).resolve("data").resolve(ORDERS.toString()).resolve("%020d.log".formatted(offset));
    }

    /** All batches of a node's replica. */
    private static byte[] content(OperatedNodes nodes, int id) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        try (Stream<Path> files = Files.list(segment(nodes, id, 0).getParent())) {
            for (Path file : files.filter(one -> one.toString().endsWith(".log"))
                    .sorted()
                    .toList()) {
                Files.copy(file, all);
            }
        }
        return all.toByteArray();
    }
}
