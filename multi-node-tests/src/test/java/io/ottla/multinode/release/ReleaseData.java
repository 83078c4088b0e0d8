package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** Fills a cluster with one of everything that it stores: transactions, a group, a compacted topic, settings and schemas. */
record ReleaseData(long producerId, Map<String, JsonNode> versions) {
    private static final TopicPartition LEDGER = new TopicPartition("ledger", 0);
    private static final Map<String, String> TRANSACTIONAL =
            Map.of("transactional.id", "clerk", "transaction.timeout.ms", "900000");
    private static final Map<String, String> SCHEMAS = Map.of(
            "AVRO", "{\"type\":\"record\",\"name\":\"Order\",\"fields\":[{\"name\":\"id\",\"type\":\"long\"}]}",
            "JSON", "{\"type\":\"object\",\"properties\":{\"id\":{\"type\":\"integer\"}}}",
            "PROTOBUF", "syntax = \"proto3\"; message Order { int64 id = 1; }");

    /** Settings with which compaction starts soon, and the internal topics are small. */
    static NodeSettings enable(NodeSettings settings) {
        return settings.with("offsets.topic.num.partitions", "3")
                .with("transaction.state.log.num.partitions", "3")
                .with("log.initial.task.delay.ms", "0")
                .with("log.cleaner.backoff.ms", "200");
    }

    /** Writes through one node. The last transaction stays open. */
    static ReleaseData write(OttlaProcess node, int replicas) {
        writeTransactions(node.bootstrap(), (short) replicas);
        writeCompacted(node.bootstrap(), (short) replicas);
        ReleaseData data = new ReleaseData(producerId(node), new HashMap<>());
        for (String type : SCHEMAS.keySet()) {
            register(node, type);
            data.versions.put(type, http(node, "/subjects/" + type + "/versions/1"));
        }
        http(node, "/config/AVRO", "-X", "PUT", "--data", "{\"compatibility\":\"FULL\"}");
        return data;
    }

    /** Checks that everything is there, and that the transactional id goes on. */
    void assertWhole(OttlaProcess node) {
        try (Producer<String, String> producer = JavaClients.producer(node.bootstrap(), TRANSACTIONAL)) {
            producer.initTransactions();
            begin(producer, "after");
            producer.commitTransaction();
        }
        assertThat(producerId(node)).isEqualTo(producerId);
        assertThat(committed(node.bootstrap())).containsExactly("committed", "after");
        assertThat(JavaClients.readAll(node.bootstrap(), "table"))
                .extracting(ConsumerRecord::value)
                .contains("a=9", "b=9")
                .doesNotContain("a=0");
        try (Admin admin = JavaClients.admin(node.bootstrap())) {
            assertThat(JavaClients.get(
                            admin.listConsumerGroupOffsets("auditors").partitionsToOffsetAndMetadata()))
                    .isEqualTo(Map.of(LEDGER, new OffsetAndMetadata(1, "note")));
            ConfigResource table = new ConfigResource(ConfigResource.Type.TOPIC, "table");
            assertThat(JavaClients.get(admin.describeConfigs(List.of(table)).all())
                            .get(table)
                            .get("cleanup.policy")
                            .value())
                    .isEqualTo("compact");
        }
        versions.forEach((type, version) -> {
            assertThat(http(node, "/schemas/ids/" + version.get("id")).get("schema"))
                    .isEqualTo(version.get("schema"));
            assertThat(http(node, "/schemas/guids/" + version.get("guid").asText())
                            .get("schema"))
                    .isEqualTo(version.get("schema"));
            assertThat(register(node, type).get("id")).isEqualTo(version.get("id"));
        });
        assertThat(http(node, "/config/AVRO").get("compatibilityLevel").asText())
                .isEqualTo("FULL");
    }

    private static long producerId(OttlaProcess node) {
        try (Admin admin = JavaClients.admin(node.bootstrap())) {
            return JavaClients.get(admin.describeTransactions(List.of("clerk")).description("clerk"))
                    .producerId();
        }
    }

    private static void writeTransactions(String bootstrap, short replicas) {
        JavaClients.createTopic(bootstrap, new NewTopic(LEDGER.topic(), 1, replicas));
        Producer<String, String> producer = JavaClients.producer(bootstrap, TRANSACTIONAL);
        try (Consumer<String, String> member = JavaClients.consumer(bootstrap, Map.of("group.id", "auditors"))) {
            producer.initTransactions();
            begin(producer, "committed");
            producer.sendOffsetsToTransaction(Map.of(LEDGER, new OffsetAndMetadata(1, "note")), member.groupMetadata());
            producer.commitTransaction();
            begin(producer, "aborted");
            producer.abortTransaction();
            begin(producer, "open");
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    private static void begin(Producer<String, String> producer, String value) {
        producer.beginTransaction();
        JavaClients.get(producer.send(new ProducerRecord<>(LEDGER.topic(), value)));
    }

    private static void writeCompacted(String bootstrap, short replicas) {
        JavaClients.createTopic(
                bootstrap,
                new NewTopic("table", 1, replicas)
                        .configs(Map.of(
                                "cleanup.policy",
                                "compact",
                                "segment.ms",
                                "100",
                                "min.cleanable.dirty.ratio",
                                "0.001")));
        try (Producer<String, String> producer = JavaClients.producer(bootstrap, Map.of())) {
            for (int round = 0; round < 10; round++) {
                for (String key : List.of("a", "b")) {
                    JavaClients.get(producer.send(new ProducerRecord<>("table", key, key + "=" + round)));
                }
            }
            await().atMost(ClusterOfProcesses.WITHIN).until(() -> {
                JavaClients.get(producer.send(new ProducerRecord<>("table", "roll", "")));
                return JavaClients.readAll(bootstrap, "table").get(0).value().equals("a=9");
            });
        }
    }

    private static List<String> committed(String bootstrap) {
        List<String> values = new ArrayList<>();
        try (Consumer<String, String> reader =
                JavaClients.consumer(bootstrap, Map.of("isolation.level", "read_committed"))) {
            reader.assign(List.of(LEDGER));
            reader.seek(LEDGER, 0);
            await().atMost(ClusterOfProcesses.WITHIN).pollInSameThread().until(() -> {
                reader.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
                return values.contains("after");
            });
        }
        return values;
    }

    private static JsonNode register(OttlaProcess node, String type) {
        JsonNode body =
                new ObjectMapper().createObjectNode().put("schemaType", type).put("schema", SCHEMAS.get(type));
        return http(node, "/subjects/" + type + "/versions", "--data", body.toString());
    }

    static String clusterId(OttlaProcess node) {
        return http(node, "/v3/clusters").at("/data/0/cluster_id").asText();
    }

    static JsonNode http(OttlaProcess node, String path, String... options) {
        Stream<String> curl = Stream.of(
                "curl",
                "-sS",
                "--fail-with-body",
                "-H",
                "Content-Type: application/json",
                "http://" + node.addresses().http() + path);
        try {
            return new ObjectMapper()
                    .readTree(ClientProcess.command(
                                    Stream.concat(curl, Stream.of(options)).toArray(String[]::new))
                            .output());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
