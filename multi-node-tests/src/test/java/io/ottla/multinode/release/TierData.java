package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** A tiered topic whose records are only in the store. */
record TierData(List<String> records) {
    private static final TopicPartition EVENTS = new TopicPartition("events", 0);
    private static final int RECORDS = 1_000;

    static NodeSettings enable(NodeSettings settings, Path store) {
        return settings.with("remote.log.storage.system.enable", "true").with("ottla.tier.url", "file://" + store);
    }

    static TierData write(OttlaProcess node, int replicas) {
        JavaClients.createTopic(
                node.bootstrap(),
                new NewTopic(EVENTS.topic(), 1, (short) replicas)
                        .configs(Map.of(
                                "remote.storage.enable", "true",
                                "local.retention.ms", "100",
                                "ottla.tier.roll.ms", "1000")));
        tierMore(node, RECORDS);
        return new TierData(read(node));
    }

    /** Checks that the records are read from the store, that copying goes on, and that the store is in order. */
    void assertWhole(OttlaProcess node) {
        tierMore(node, 2 * RECORDS);
        assertThat(read(node)).hasSize(2 * RECORDS).startsWith(records.toArray(String[]::new));
        assertThat(Scripts.overHttp(node, "tier", "check", "--records")).containsPattern("ok +topic events");
    }

    /** Checks that a new cluster restores the topic from the store of the one with this id. */
    void assertRestored(OttlaProcess node, String oldClusterId) {
        Scripts.overHttp(node, "tier", "restore", "--from=" + oldClusterId, "--execute");
        assertThat(read(node)).hasSize(RECORDS).isEqualTo(records);
    }

    private static void tierMore(OttlaProcess node, long end) {
        JavaClients.produce(node.bootstrap(), EVENTS.topic(), 0, RECORDS);
        try (Admin admin = JavaClients.admin(node.bootstrap())) {
            await().atMost(ClusterOfProcesses.WITHIN)
                    .until(() -> JavaClients.get(admin.listOffsets(Map.of(EVENTS, OffsetSpec.earliestLocal()))
                                            .partitionResult(EVENTS))
                                    .offset()
                            == end);
        }
    }

    private static List<String> read(OttlaProcess node) {
        return JavaClients.readAll(node.bootstrap(), EVENTS.topic()).stream()
                .map(record -> record.offset() + " " + record.timestamp() + " " + record.value())
                .toList();
    }
}
