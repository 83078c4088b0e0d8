package io.ottla.multinode.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.FaultyDisk;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Disks that are slow and work. A node gives way only where that helps (safety rule M11). */
@Tag("long")
@Tag("part:broker")
class SlowDisksIT {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final Duration DELAY = Duration.ofSeconds(3);

    /** All three disks are slow, or one is while another node is down. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void writesAreAcknowledgedAndTheNodesWarn(boolean areAllSlow, @TempDir Path folder) {
        List<FaultyDisk> disks = FaultyDisk.create(3, folder);
        List<Integer> slow = areAllSlow ? List.of(1, 2, 3) : List.of(2);
        try (ClusterOfProcesses cluster = ClusterOfProcesses.start(
                        3,
                        NodeSettings.named("SlowDisksIT"),
                        (node, same) -> disks.get(node - 1).under(same));
                Producer<String, String> producer = JavaClients.producer(cluster.bootstrap(), Map.of());
                Producer<String, String> busy =
                        JavaClients.producer(cluster.bootstrap(), Map.of("acks", "1", "enable.idempotence", "false"))) {
            JavaClients.createTopic(
                    cluster.bootstrap(),
                    new NewTopic(PARTITION.topic(), 1, (short) 3).configs(Map.of("min.insync.replicas", "2")));
            write(producer);
            cluster.awaitAllInSync(PARTITION.topic());
            if (!areAllSlow) {
                assertThat(cluster.node(3).terminate()).isZero();
            }
            slow.forEach(node -> disks.get(node - 1)
                    .slowDown(cluster.node(node).folderOf(PARTITION).orElseThrow(), DELAY));

            Awaitility.await("a warning of each slow node")
                    .atMost(ClusterOfProcesses.WITHIN)
                    .until(() -> {
                        var unused = busy.send(new ProducerRecord<>(PARTITION.topic(), "load"));
                        return slow.stream()
                                .allMatch(node ->
                                        cluster.node(node).readiness().body().contains("the disk is slow"));
                    });
            write(producer);

            if (areAllSlow) {
                // The node that notices first may have given way before the others noticed.
                assertThat(cluster.nodes())
                        .filteredOn(node -> node.health("ready") == 200)
                        .hasSizeGreaterThanOrEqualTo(2);
            }
            slow.forEach(node -> disks.get(node - 1).repair());
            cluster.closeAndForget();
        }
    }

    private static void write(Producer<String, String> producer) {
        JavaClients.get(producer.send(new ProducerRecord<>(PARTITION.topic(), "order")));
    }
}
