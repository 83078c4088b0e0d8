package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** A killed node and its backup, with an encrypted topic, a deleted one, a contract, a group and a user. */
final class BackupData {
    static final String ARCHIVE = "backup";

    private static final String ORDERS = "orders";
    private static final String SECRETS = "secrets";
    private static final String DELETED = "deleted";
    private static final List<String> TOPICS = List.of(ORDERS, SECRETS, DELETED);
    private static final List<String> VALUES = List.of("{\"id\":1}", "{\"id\":2}", "{\"id\":3}");
    private static final Map<TopicPartition, OffsetAndMetadata> OFFSETS =
            Map.of(new TopicPartition(ORDERS, 0), new OffsetAndMetadata(2, "note"));
    private static final String SCHEMA = """
            {"schemaType":"JSON","schema":"{\\"type\\":\\"object\\",\\"required\\":[\\"id\\"]}"}""";

    private BackupData() {}

    static void write(Fixture fixture) {
        try (OttlaProcess node = fixture.startRelease(settings(fixture));
                Admin admin = JavaClients.admin(node.bootstrap())) {
            ReleaseData.http(node, "/subjects/order/versions", "--data", SCHEMA);
            for (String topic : TOPICS) {
                JavaClients.createTopic(
                        node.bootstrap(),
                        new NewTopic(topic, 1, (short) 1)
                                .configs(Map.of("ottla.schema.validation.json.subject", "order")));
                VALUES.forEach(value -> send(node, topic, value));
            }
            JavaClients.get(admin.alterConsumerGroupOffsets("billing", OFFSETS).all());
            SecurityData.write(node);
            Scripts.overHttp(node, "tier", "flush");
            JavaClients.get(admin.deleteTopics(List.of(DELETED)).all());
            Scripts.overHttp(node, "tier", "flush");
            fixture.remember("cluster", ReleaseData.clusterId(node));
            node.kill9();
            fixture.pack(ARCHIVE);
            node.closeAndForget();
        }
    }

    /** An empty cluster restores the backup. Then the node itself goes on with it, and brings the deleted topic back. */
    static void assertWhole(Fixture fixture) {
        NodeSettings empty = settings(fixture).withData(fixture.folder().resolve("restored"));
        try (OttlaProcess node = OttlaProcess.start(empty)) {
            Scripts.overHttp(node, "tier", "restore", "--from=" + fixture.recall("cluster", String.class), "--execute");
            assertHasTheData(node);
            SecurityData.assertWhole(node);
            node.closeAndForget();
        }
        try (OttlaProcess node = OttlaProcess.start(settings(fixture))) {
            assertHasTheData(node);
            Scripts.overHttp(node, "tier", "undelete", "--topic", DELETED, "--execute");
            assertThat(read(node, DELETED)).isEqualTo(VALUES);
            send(node, SECRETS, "{\"id\":4}");
            Scripts.overHttp(node, "tier", "flush");
            assertThat(Scripts.overHttp(node, "tier", "check", "--records")).containsPattern("ok +.*secrets");
            node.closeAndForget();
        }
    }

    private static void assertHasTheData(OttlaProcess node) {
        assertThat(read(node, ORDERS)).isEqualTo(VALUES);
        assertThat(read(node, SECRETS)).isEqualTo(VALUES);
        assertThatThrownBy(() -> send(node, ORDERS, "{}")).hasStackTraceContaining("InvalidRecordException");
        try (Admin admin = JavaClients.admin(node.bootstrap())) {
            assertThat(JavaClients.get(admin.listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata()))
                    .isEqualTo(OFFSETS);
        }
    }

    private static void send(OttlaProcess node, String topic, String value) {
        try (Producer<String, String> producer = JavaClients.producer(node.bootstrap(), Map.of())) {
            JavaClients.get(producer.send(new ProducerRecord<>(topic, value)));
        }
    }

    private static List<String> read(OttlaProcess node, String topic) {
        return JavaClients.readAll(node.bootstrap(), topic).stream()
                .map(ConsumerRecord::value)
                .toList();
    }

    /** The backup keeps the deleted topic for a hundred years. */
    private static NodeSettings settings(Fixture fixture) {
        NodeSettings node = fixture.node(SecurityData.enable(ReleaseData.enable(NodeSettings.named("release-backup"))));
        return TierData.enable(node, TierData.storeOf(fixture))
                .with("ottla.backup.enable", "true")
                .with("ottla.backup.key", "only-for-this-test-only-for-this-test")
                .with("ottla.backup.encrypt.topics", SECRETS)
                .with("ottla.backup.retention.ms", "3153600000000");
    }
}
