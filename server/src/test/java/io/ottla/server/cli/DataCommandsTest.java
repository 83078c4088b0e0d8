package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.admin.group.GroupPositions;
import io.ottla.server.Node;
import io.ottla.server.options.NodeOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that delete data or judge it, on a node that loses patience after a second. */
@Tag("nodes")
@Tag("part:cli")
class DataCommandsTest {
    private static final long WRITTEN_AT = 1_700_000_000_000L;

    @TempDir
    static Path folder;

    private static Node node;
    private static Admin admin;
    private static Producer<String, String> producer;

    @BeforeAll
    static void start() {
        node = Node.start(NodeOptions.dev(folder.resolve("node"))
                .onFreePorts()
                .withSettings(Map.of("ottla.problems.patience.ms", "1000")));
        admin = Admin.create(Map.of("bootstrap.servers", node.kafka().toString()));
        producer = producer(Map.of());
    }

    @AfterAll
    static void stop() {
        producer.close();
        admin.close();
        node.close();
    }

    @Test
    void deletesRecordsOnlyAfterItHasSaidWhatIsLost() throws Exception {
        fill("old", 1_000);
        commit("reader", "old", 100);

        assertThat(kafka(2, "topic delete-records old --before-offset 500"))
                .contains("500 records will be lost", "reader (400)", "nothing was changed");
        assertThat(kafka(0, "topic delete-records old --all --dry-run --yes")).contains("1,000 records");
        assertThat(kafka(0, "topic describe old"))
                .contains("1,000 records, last write 2023-11-14T22:13:20.999Z")
                .containsPattern("reader +900");

        kafka(0, "topic delete-records old --before-offset 500 --yes");
        assertThat(kafka(0, "group describe reader")).contains("400 deleted unread");
        assertThat(kafka(0, "topic delete-records old:0 --before-time @" + (WRITTEN_AT + 700) + " --yes"))
                .contains("200 records");
        assertThat(kafka(0, "topic delete-records old --before-offset 3")).contains("No record lies before");
        assertThat(kafka(0, "topic delete-records old --all --yes")).contains("300 records");
        assertThat(kafka(0, "topic describe old --json")).contains("\"records\" : 0", "\"lastWriteMs\" : null");
    }

    @Test
    void refusesToDeleteRecordsThatMustStay() {
        kafka(0, "topic create table --config cleanup.policy=compact");
        producer.send(new ProducerRecord<>("table", "k", "v"));
        producer.flush();

        assertThat(kafka(1, "topic delete-records table --all --yes")).contains("cleanup.policy lacks delete");
        assertThat(kafka(1, "topic delete-records _schemas --all --yes")).contains("It holds all schemas");
        kafka(2, "topic delete-records table --yes");
        kafka(2, "topic delete-records table --before-offset -1 --yes");
    }

    @Test
    void resetsAllTopicsOfAGroupAndDeletesTheOffsetsOfOne() throws Exception {
        fill("first", 17);
        fill("second", 30);
        commit("both", "first", 5_000);
        commit("both", "second", 20);
        assertThat(kafka(0, "group describe both")).contains("4,983 beyond the end");

        Path undo = folder.resolve("undo");
        kafka(0, "group reset both --all-topics --to-offset 3 --execute --undo-file " + undo);
        assertThat(committed("both")).isEqualTo(Map.of("first", 3L, "second", 3L));
        kafka(0, "group undo " + undo + " --execute");
        assertThat(kafka(1, "group reset nobody --all-topics --to-latest")).contains("has no offsets");
        kafka(2, "group reset both --to-latest");

        assertThat(kafka(2, "group delete-offsets both --topic first")).contains("5000", "will be lost");
        kafka(0, "group delete-offsets both --topic first --yes");
        assertThat(committed("both")).isEqualTo(Map.of("second", 20L));
        assertThat(kafka(1, "group delete-offsets both --topic first --yes")).contains("has no offsets in first");
    }

    @Test
    void showsAndChangesCompatibility() {
        assertThat(http(0, "schema compatibility orders-value --set full-transitive"))
                .isEqualToIgnoringNewLines("FULL_TRANSITIVE");
        assertThat(http(0, "schema compatibility")).isEqualToIgnoringNewLines("BACKWARD");
        assertThat(http(0, "schema compatibility orders-value --unset")).isEqualToIgnoringNewLines("BACKWARD");
        assertThat(http(2, "schema compatibility --set both")).contains("FULL_TRANSITIVE");
    }

    @Test
    void healthNamesAGrowingLagAndABlockingTransactionUntilTheyEnd() throws Exception {
        fill("busy", 10);
        commit("stuck", "busy", 0);
        try (Producer<String, String> open = producer(Map.of("transactional.id", "open"))) {
            open.initTransactions();
            open.beginTransaction();
            open.send(new ProducerRecord<>("busy", "pending")).get();
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                producer.send(new ProducerRecord<>("busy", "more")).get();
                assertThat(http(1, "cluster health"))
                        .contains(
                                "warning: The lag of group stuck only grows since 20",
                                "An open transaction blocks busy",
                                "offset 10 of partition 0");
            });
            open.commitTransaction();
        }
        kafka(0, "group delete stuck --yes");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(http(0, "cluster health")).contains("Nothing is wrong."));
        assertThat(http(0, "cluster health --json")).isEqualToIgnoringWhitespace("[]");
    }

    private static void fill(String topic, int records) {
        kafka(0, "topic create " + topic + " --partitions 1 --config retention.ms=-1");
        for (int number = 0; number < records; number++) {
            producer.send(new ProducerRecord<>(topic, 0, WRITTEN_AT + number, "k", "x".repeat(200)));
        }
        producer.flush();
    }

    private static void commit(String group, String topic, long offset) throws Exception {
        admin.alterConsumerGroupOffsets(group, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)))
                .all()
                .get();
    }

    private static Map<String, Long> committed(String group) {
        return GroupPositions.read(admin, group, false).offsets().entrySet().stream()
                .collect(Collectors.toMap(
                        entry -> entry.getKey().topic(),
                        entry -> entry.getValue().offset()));
    }

    private static Producer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("bootstrap.servers", node.kafka().toString());
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static String kafka(int exitCode, String line) {
        return CapturedCli.expect(exitCode, line + " --bootstrap " + node.kafka());
    }

    private static String http(int exitCode, String line) {
        return CapturedCli.expect(exitCode, line + " --url http://" + node.http());
    }
}
