package io.ottla.integration.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.clients.ClusterClients;
import io.ottla.clients.read.FetchingReader;
import io.ottla.clients.read.RecordReader;
import io.ottla.clients.read.RecordReader.Reset;
import io.ottla.testkit.OttlaCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** The node's own reader does what a Kafka consumer does with transactions, lost offsets and new leaders. */
@Timeout(300)
@Tag("system")
@Tag("part:http")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RecordReaderTest {
    private static final Duration POLL = Duration.ofMillis(200);

    private static OttlaCluster cluster;
    private static ClusterClients clients;
    private static Admin admin;

    @BeforeAll
    static void start() {
        cluster = OttlaCluster.builder()
                .brokers(3)
                .set("ottla.metadata.voters", "1")
                .set("ottla.election.wait.ms", "1000")
                .start();
        clients = ClusterClients.anonymous(cluster.bootstrapServers());
        admin = clients.admin("test", Duration.ofMinutes(1));
    }

    @AfterAll
    static void stop() {
        clients.close();
        cluster.close();
    }

    @Test
    void skipsAbortedTransactionsOnlyIfItReadsCommitted() throws Exception {
        TopicPartition partition = create("transactions", Map.of());
        try (var producer = clients.producer("test", Map.of("transactional.id", "t"))) {
            producer.initTransactions();
            for (String value : List.of("a", "aborted", "b", "aborted", "c")) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(partition.topic(), value.getBytes(UTF_8)))
                        .get();
                if (value.equals("aborted")) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
            }
        }

        try (RecordReader committed = reader(IsolationLevel.READ_COMMITTED, Reset.NONE);
                RecordReader all = reader(IsolationLevel.READ_UNCOMMITTED, Reset.NONE)) {
            committed.seek(partition, 1, Long.MAX_VALUE);
            all.seek(partition, 1, 7);

            assertThat(readTo(committed, partition, 10)).containsExactly("b", "c");
            assertThat(readTo(all, partition, 7)).containsExactly("aborted", "b", "aborted");
        }
    }

    @Test
    void goesWhereItsResetSaysWhenItsOffsetIsGone() throws Exception {
        TopicPartition partition = create("trimmed", Map.of());
        send(partition, "gone", "gone", "kept");
        admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(2)))
                .all()
                .get();

        try (RecordReader earliest = reader(IsolationLevel.READ_UNCOMMITTED, Reset.EARLIEST);
                RecordReader latest = reader(IsolationLevel.READ_UNCOMMITTED, Reset.LATEST);
                RecordReader none = reader(IsolationLevel.READ_UNCOMMITTED, Reset.NONE)) {
            List.of(earliest, latest, none).forEach(reader -> reader.seek(partition, 0, Long.MAX_VALUE));

            assertThat(readTo(earliest, partition, 3)).containsExactly("kept");
            assertThat(readTo(latest, partition, 3)).isEmpty();
            assertThatThrownBy(() -> readTo(none, partition, 3)).isInstanceOf(OffsetOutOfRangeException.class);
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void goesBackToWhereAnUncleanLeaderHasOtherRecords() throws Exception {
        TopicPartition partition =
                create("unclean", Map.of("min.insync.replicas", "1", "unclean.leader.election.enable", "true"));
        List<Long> moves = new ArrayList<>();
        try (RecordReader reader = reader(IsolationLevel.READ_UNCOMMITTED, Reset.EARLIEST)) {
            reader.onMove((moved, offset) -> moves.add(offset));
            reader.seek(partition, 0, Long.MAX_VALUE);
            send(partition, "both");
            cluster.stopBroker(3);
            send(partition, "lost", "lost");
            assertThat(readTo(reader, partition, 3)).containsExactly("both", "lost", "lost");

            cluster.stopBroker(2);
            cluster.startBroker(3);
            send(partition, "new", "new", "new");

            assertThat(readTo(reader, partition, 4)).containsExactly("new", "new", "new");
            assertThat(moves).containsExactly(1L);
        } finally {
            cluster.startAll();
        }
    }

    @Test
    void aStreamThatResumesIsToldOfAnUncleanLeaderAndNotOfACleanOne() throws Exception {
        TopicPartition partition =
                create("resumed", Map.of("min.insync.replicas", "1", "unclean.leader.election.enable", "true"));
        RestClient rest = new RestClient(cluster.httpUrl(1));
        String records = "/v3/clusters/" + admin.describeCluster().clusterId().get()
                + "/topics/resumed/records?live=false&notices=true&from=beginning&last_event_id=";
        try {
            send(partition, "both");
            String early = rest.get(records).lines().get(1).path("position").asText();
            cluster.stopBroker(3);
            send(partition, "lost", "lost");
            String late = rest.get(records).lines().get(3).path("position").asText();

            cluster.stopBroker(2);
            cluster.startBroker(3);
            send(partition, "new", "new", "new");

            assertThat(rest.get(records + early).raw().body())
                    .doesNotContain("gap")
                    .contains("\"offset\":1");
            List<JsonNode> told = rest.get(records + late).lines();
            assertThat(told.get(1).at("/gap/partitions").toString())
                    .isEqualTo("[{\"partition_id\":0,\"offset\":3,\"next_offset\":1}]");
            assertThat(told).filteredOn(element -> element.has("value")).hasSize(3);
            assertThat(rest.get(records + told.get(1).path("position").asText())
                            .raw()
                            .body())
                    .doesNotContain("gap");
        } finally {
            cluster.startAll();
        }
    }

    private static TopicPartition create(String topic, Map<String, String> settings) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(2, 3))).configs(settings)))
                .all()
                .get();
        return new TopicPartition(topic, 0);
    }

    private static void send(TopicPartition partition, String... values) {
        List.of(values).forEach(value -> cluster.send(partition.topic(), null, value));
    }

    private static RecordReader reader(IsolationLevel isolation, Reset reset) {
        return new FetchingReader(
                clients.connections("test"), new RecordReader.Options(isolation, reset, 1 << 20, 1 << 20, 100));
    }

    private static List<String> readTo(RecordReader reader, TopicPartition partition, long end) {
        List<String> values = new ArrayList<>();
        await().pollInSameThread().atMost(Duration.ofMinutes(1)).until(() -> {
            reader.poll(POLL, bytes -> true).forEach(record -> values.add(new String(record.value(), UTF_8)));
            return reader.position(partition) >= end;
        });
        return values;
    }
}
