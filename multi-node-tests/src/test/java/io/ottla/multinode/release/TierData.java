package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;

/** A tiered topic whose records are only in the store, and the cluster that has it. */
record TierData(String clusterId, List<String> records) {
    private static final TopicPartition EVENTS = new TopicPartition("events", 0);
    private static final int RECORDS = 1_000;

    static NodeSettings enable(NodeSettings settings, Path store) {
        return settings.with("remote.log.storage.system.enable", "true").with("ottla.tier.url", "file://" + store);
    }

    static Path storeOf(Fixture fixture) {
        Path store = fixture.folder().resolve("store");
        Folders.make(store);
        return store;
    }

    static TierData write(OttlaProcess node, int replicas) {
        JavaClients.createTopic(
                node.bootstrap(),
                new NewTopic(EVENTS.topic(), 1, (short) replicas)
                        .configs(Map.of(
                                "remote.storage.enable", "true",
                                "local.retention.ms", "100",
                                "file.delete.delay.ms", "1000",
                                "ottla.tier.roll.ms", "1000")));
        return tierMore(node, RECORDS);
    }

    /** A new cluster restores the topic, takes its objects over, and adds its own. */
    TierData takeOver(OttlaProcess node) {
        Scripts.overHttp(node, "tier", "restore", "--from=" + clusterId, "--execute");
        Scripts.overHttp(node, "tier", "take-over", "--from=" + clusterId, "--stopped", "--execute");
        return tierMore(node, records.size() + RECORDS);
    }

    /** Checks that the records are read from the store, that copying goes on, and that the store is in order. */
    void assertWhole(OttlaProcess node) {
        assertThat(tierMore(node, records.size() + RECORDS).records())
                .hasSize(records.size() + RECORDS)
                .startsWith(records.toArray(String[]::new));
        assertThat(Scripts.overHttp(node, "tier", "check", "--records")).containsPattern("ok +topic events");
    }

    /** Checks that a new cluster with these settings restores the topic from the store. */
    void assertRestored(NodeSettings settings) {
        try (OttlaProcess node = OttlaProcess.start(settings)) {
            Scripts.overHttp(node, "tier", "restore", "--from=" + clusterId, "--execute");
            assertThat(read(node)).hasSizeGreaterThanOrEqualTo(RECORDS).isEqualTo(records);
            node.closeAndForget();
        }
    }

    /** Checks that deleting the first records deletes their objects in another cluster's folder, which only a take-over allows. */
    static void assertOwns(OttlaProcess node, Path folder) {
        assertThat(Folders.files(folder)).anyMatch(TierData::hasRecords);
        try (Admin admin = JavaClients.admin(node.bootstrap())) {
            JavaClients.get(admin.deleteRecords(Map.of(EVENTS, RecordsToDelete.beforeOffset(RECORDS)))
                    .all());
        }
        await().untilAsserted(() -> assertThat(Folders.files(folder)).noneMatch(TierData::hasRecords));
    }

    private static boolean hasRecords(Path object) {
        return object.toString().endsWith(".log");
    }

    private static TierData tierMore(OttlaProcess node, long end) {
        JavaClients.produce(node.bootstrap(), EVENTS.topic(), 0, RECORDS);
        try (Admin admin = JavaClients.admin(node.bootstrap())) {
            await().atMost(ClusterOfProcesses.WITHIN)
                    .until(() -> JavaClients.get(admin.listOffsets(Map.of(EVENTS, OffsetSpec.earliestLocal()))
                                            .partitionResult(EVENTS))
                                    .offset()
                            == end);
        }
        return new TierData(ReleaseData.clusterId(node), read(node));
    }

    private static List<String> read(OttlaProcess node) {
        return JavaClients.readAll(node.bootstrap(), EVENTS.topic()).stream()
                .map(record -> record.offset() + " " + record.timestamp() + " " + record.value())
                .toList();
    }
}
