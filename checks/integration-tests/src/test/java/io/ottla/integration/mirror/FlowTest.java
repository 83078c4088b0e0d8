package io.ottla.integration.mirror;

import static io.ottla.clients.KafkaResults.result;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.clients.ClusterClients;
import io.ottla.mirror.flow.Mirror;
import io.ottla.testkit.OttlaCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.connect.mirror.RemoteClusterUtils;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Flows between two clusters. Each test uses its topic's name as the source's alias. */
@Tag("nodes")
@Tag("part:mirror")
class FlowTest {
    private static final OttlaCluster SOURCE = OttlaCluster.start();
    private static final OttlaCluster TARGET = OttlaCluster.start();

    private final ClusterClients source = ClusterClients.anonymous(SOURCE.bootstrapServers());
    private final ClusterClients target = ClusterClients.anonymous(TARGET.bootstrapServers());
    private final Admin sourceAdmin = source.admin("test", Duration.ofSeconds(30));
    private final Admin targetAdmin = target.admin("test", Duration.ofSeconds(30));
    private final List<Mirror> mirrors = new ArrayList<>();

    @AfterEach
    void stopFlows() {
        mirrors.forEach(Mirror::close);
        source.close();
        target.close();
    }

    @AfterAll
    static void stopClusters() {
        SOURCE.close();
        TARGET.close();
    }

    @Test
    void aGroupWithoutASyncResumesAtTheStartOfTheCopy() {
        create("quiet");
        soon(() -> result(sourceAdmin
                .alterConsumerGroupOffsets("early", Map.of(new TopicPartition("quiet", 0), new OffsetAndMetadata(0)))
                .all()));
        start("quiet", SOURCE);
        soon(() -> assertThat(
                        result(targetAdmin.listConsumerGroupOffsets("early").partitionsToOffsetAndMetadata()))
                .containsEntry(new TopicPartition("quiet.quiet", 0), new OffsetAndMetadata(0)));
    }

    @Test
    void aGroupResumesAtItsNextRecord() {
        create("orders");
        write("orders", 0, 50);
        write("orders", 50, 100);
        result(sourceAdmin
                .alterConsumerGroupOffsets(
                        "readers",
                        Map.of(
                                new TopicPartition("orders", 0),
                                new OffsetAndMetadata(
                                        read(source, "orders").get(73).offset())))
                .all());
        start("orders", SOURCE);
        awaitCopy("orders.orders", 100);

        var expected = Map.of(
                new TopicPartition("orders.orders", 0),
                new OffsetAndMetadata(read(target, "orders.orders").get(73).offset()));
        Map<String, Object> client = new HashMap<>(Map.of("bootstrap.servers", TARGET.bootstrapServers()));
        soon(() -> assertThat(
                        result(targetAdmin.listConsumerGroupOffsets("readers").partitionsToOffsetAndMetadata()))
                .isEqualTo(expected));
        soon(() -> assertThat(RemoteClusterUtils.translateOffsets(client, "orders", "readers", Duration.ofSeconds(5)))
                .isEqualTo(expected));
        soon(() -> assertThat(RemoteClusterUtils.upstreamClusters(client)).contains("orders"));
    }

    @Test
    void aGroupWhoseUnreadRecordsTheCopyHasDeletedIsAProblem() {
        create("short");
        write("short", 0, 50);
        TopicPartition original = new TopicPartition("short", 0);
        soon(() -> result(sourceAdmin
                .alterConsumerGroupOffsets("slow", Map.of(original, new OffsetAndMetadata(20)))
                .all()));
        Mirror mirror = start("short", SOURCE);
        awaitCopy("short.short", 50);

        result(targetAdmin
                .deleteRecords(Map.of(new TopicPartition("short.short", 0), RecordsToDelete.beforeOffset(40)))
                .all());
        soon(() -> assertThat(mirror.status().toString()).contains("group slow=the copy of short-0 has deleted"));

        result(sourceAdmin
                .deleteRecords(Map.of(original, RecordsToDelete.beforeOffset(42)))
                .all());
        soon(() -> assertThat(mirror.status().toString()).doesNotContain("group slow"));
    }

    @Test
    void aGroupThatReadsOnlyOtherTopicsOnTheTargetIsAProblemUntilItStops() {
        create("split");
        write("split", 0, 10);
        result(targetAdmin
                .createTopics(List.of(new NewTopic("other", 1, (short) 1)))
                .all());
        soon(() -> result(sourceAdmin
                .alterConsumerGroupOffsets("team", Map.of(new TopicPartition("split", 0), new OffsetAndMetadata(0)))
                .all()));
        Mirror mirror;
        try (var member = target.consumer("test", Map.of("group.id", "team"))) {
            member.subscribe(List.of("other"));
            soon(() -> {
                member.poll(Duration.ofMillis(50));
                assertThat(member.assignment()).isNotEmpty();
            });

            mirror = start("split", SOURCE);

            soon(() -> assertThat(mirror.status().toString()).contains("its offsets in split.split are not copied"));
        }
        soon(() -> assertThat(
                        result(targetAdmin.listConsumerGroupOffsets("team").partitionsToOffsetAndMetadata()))
                .containsEntry(new TopicPartition("split.split", 0), new OffsetAndMetadata(0)));
        soon(() -> assertThat(mirror.status().toString()).doesNotContain("group team"));
    }

    @Test
    void anotherProcessContinuesAndNoticesARecreatedTopic() {
        create("shared");
        write("shared", 0, 10);
        start("shared", SOURCE);
        awaitCopy("shared.shared", 10);
        Mirror second = start("shared", SOURCE);
        write("shared", 10, 20);
        mirrors.remove(0).close();
        write("shared", 20, 30);
        awaitCopy("shared.shared", 30);

        result(sourceAdmin.deleteTopics(List.of("shared")).all());
        soon(() -> create("shared"));
        write("shared", 30, 100);
        awaitCopy("shared.shared", 100);
        assertThat(second.status().toString()).contains("recreated");

        result(targetAdmin.deleteTopics(List.of("shared.shared")).all());
        soon(() -> assertThat(second.status().toString()).contains("the target topic was recreated"));
        soon(() -> assertThat(read(target, "shared.shared")).hasSize(70));
    }

    @Test
    void aRefusedRecordStopsOnlyItsPartition() {
        // A compacted topic refuses records without a key.
        for (String topic : List.of("mixed-bad", "mixed-good")) {
            create(topic);
            write(topic, 0, 10);
        }
        result(targetAdmin
                .createTopics(List.of(
                        new NewTopic("mixed.mixed-bad", 1, (short) 1).configs(Map.of("cleanup.policy", "compact"))))
                .all());
        Mirror mirror = start("mixed", SOURCE);
        awaitCopy("mixed.mixed-good", 10);
        soon(() -> assertThat(mirror.status().toString())
                .contains("partition mixed-bad-0=stopped", "offset 2 cannot be copied"));
    }

    @Test
    void refusesToCopyAClusterIntoItself() {
        Mirror mirror = start("self", TARGET);
        soon(() -> assertThat(mirror.status().toString()).contains("task-0=source and target are the same cluster"));
        assertThat(result(targetAdmin.listTopics().names())).noneMatch(topic -> topic.contains("self"));
    }

    @Test
    void aCopyOfTwoSourcesGivesAGroupTheLowerOffset() {
        create("both");
        write("both", 0, 50);
        soon(() -> result(sourceAdmin
                .alterConsumerGroupOffsets("billing", Map.of(new TopicPartition("both", 0), new OffsetAndMetadata(20)))
                .all()));
        // Both aliases are of one cluster, so each flow copies all 50 records.
        start(
                "both",
                SOURCE,
                Map.of(
                        "clusters",
                        "both,twin,there",
                        "twin.bootstrap.servers",
                        SOURCE.bootstrapServers(),
                        "twin->there.enabled",
                        "true",
                        "offset-syncs.topic.location",
                        "target",
                        "replication.policy.class",
                        "org.apache.kafka.connect.mirror.IdentityReplicationPolicy"));
        soon(() -> assertThat(result(targetAdmin.listTopics().names())).contains("both"));
        soon(() -> assertThat(read(target, "both")).hasSize(100));
        byte unread = read(source, "both").stream()
                .filter(record -> record.offset() == 20)
                .findFirst()
                .orElseThrow()
                .value()[0];
        long first = read(target, "both").stream()
                .filter(record -> record.value()[0] == unread)
                .findFirst()
                .orElseThrow()
                .offset();

        soon(() -> assertThat(
                        result(targetAdmin.listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata()))
                .containsEntry(new TopicPartition("both", 0), new OffsetAndMetadata(first)));
    }

    @Test
    void aCopyGivesUpAShortRetentionLongBeforeTheNextSyncOfSettings() {
        result(sourceAdmin
                .createTopics(List.of(new NewTopic("purged", 1, (short) 1).configs(Map.of("retention.ms", "1000"))))
                .all());
        start("purged", SOURCE, Map.of("sync.topic.configs.enabled", "true"));
        soon(() -> assertThat(retention("purged.purged")).isEqualTo("1000"));

        for (String longer : List.of("2000000", "3000000")) {
            var change = new AlterConfigOp(new ConfigEntry("retention.ms", longer), AlterConfigOp.OpType.SET);
            result(sourceAdmin
                    .incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "purged"), List.of(change)))
                    .all());
            soon(() -> assertThat(retention("purged.purged")).isEqualTo(longer));
        }
    }

    private String retention(String copy) {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, copy);
        return result(targetAdmin.describeConfigs(List.of(topic)).all())
                .get(topic)
                .get("retention.ms")
                .value();
    }

    private Mirror start(String alias, OttlaCluster from) {
        return start(alias, from, Map.of());
    }

    private Mirror start(String alias, OttlaCluster from, Map<String, String> more) {
        Map<String, String> file = new HashMap<>(Map.of(
                "clusters",
                alias + ",there",
                alias + ".bootstrap.servers",
                from.bootstrapServers(),
                "there.bootstrap.servers",
                TARGET.bootstrapServers(),
                alias + "->there.enabled",
                "true",
                "topics",
                alias + ".*",
                "offset.storage.partitions",
                "3",
                "sync.topic.configs.enabled",
                "false",
                "emit.checkpoints.interval.seconds",
                "1",
                "sync.group.offsets.enabled",
                "true",
                "sync.group.offsets.interval.seconds",
                "1"));
        file.putAll(more);
        Mirror mirror = Mirror.start(file, List.of());
        mirrors.add(mirror);
        return mirror;
    }

    private void create(String topic) {
        result(sourceAdmin
                .createTopics(List.of(new NewTopic(topic, 1, (short) 1)))
                .all());
    }

    /** Writes an aborted record and then the committed numbers. */
    private void write(String topic, int from, int to) {
        try (var producer = source.producer("test", Map.of("transactional.id", topic + from))) {
            producer.initTransactions();
            producer.beginTransaction();
            result(producer.send(new ProducerRecord<>(topic, new byte[] {-1})));
            producer.abortTransaction();
            producer.beginTransaction();
            IntStream.range(from, to)
                    .forEach(number -> producer.send(new ProducerRecord<>(topic, new byte[] {(byte) number})));
            producer.commitTransaction();
        }
        soon(() -> assertThat(read(source, topic)).anyMatch(record -> record.value()[0] == to - 1));
    }

    private void awaitCopy(String topic, int count) {
        soon(() -> assertThat(result(targetAdmin.listTopics().names())).contains(topic));
        soon(() -> assertThat(read(target, topic).stream()
                        .map(record -> (int) record.value()[0])
                        .toList())
                .isEqualTo(IntStream.range(0, count).boxed().toList()));
    }

    private static List<ConsumerRecord<byte[], byte[]>> read(ClusterClients cluster, String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        try (var consumer = cluster.consumer(
                "test",
                Map.of(
                        "isolation.level",
                        "read_committed",
                        "auto.offset.reset",
                        "earliest",
                        "fetch.max.wait.ms",
                        10))) {
            consumer.assign(List.of(partition));
            long end = requireNonNull(consumer.endOffsets(List.of(partition)).get(partition));
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(50)).forEach(records::add);
            }
        }
        return records;
    }

    private static void soon(ThrowingRunnable check) {
        Awaitility.await().atMost(Duration.ofSeconds(60)).ignoreExceptions().untilAsserted(check);
    }
}
