package io.ottla.multinode.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.SmallDisk;
import io.ottla.multinode.harness.Version;
import io.ottla.multinode.workload.Workload;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PreferredLeaderNotAvailableException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The disk of one of three nodes fills up while clients work, and has room again. */
@Tag("faults")
@Tag("part:broker")
class FullDiskOfOneIT {
    private static final int FULL = 2;
    private static final String BUSY = "filling";
    private static final String IDLE = "idle";
    private static final String SOLE = "sole";
    private static final int IDLE_RECORDS = 15;

    private static final NodeSettings SETTINGS = NodeSettings.named("FullDiskOfOneIT")
            .with("leader.imbalance.check.interval.seconds", "1")
            .with("log.initial.task.delay.ms", "0")
            .with("log.retention.check.interval.ms", "500");

    @Test
    void theOthersTakeOverUntilTheDiskHasRoom() {
        // No follower leaves the ISR for its lag within the test.
        NodeSettings settings = SETTINGS.with("replica.lag.time.max.ms", "600000");
        try (SmallDisk disk = SmallDisk.mount(96);
                ClusterOfProcesses cluster = ClusterOfProcesses.start(
                        3, settings, (node, same) -> node == FULL ? same.withData(disk.folder("data")) : same)) {
            long pid = cluster.node(FULL).pid();
            fillQuietTopics(cluster.bootstrap());
            try (Workload workload = Workload.replicated(cluster, BUSY, 3)) {
                workload.awaitProgress(1_000);

                disk.fillUp();
                await("the full node is in no ISR", () -> isInNoIsr(cluster, BUSY) && isInNoIsr(cluster, IDLE));
                workload.awaitProgressEverywhere(200);
                workload.awaitProgress(1_000);
                assertThat(JavaClients.readAll(cluster.bootstrap(), SOLE)).hasSize(100);
                assertIdleTopicStaysAwayAndShrinks(cluster, disk);

                disk.free();
                cluster.awaitAllInSync(BUSY);
                await("the node leads again", () -> cluster.leader(IDLE, 0) == FULL);
                workload.awaitProgress(1_000);
                workload.finish();
            }
            assertThat(cluster.node(FULL).pid()).isEqualTo(pid);
            assertThat(cluster.node(FULL).log()).containsOnlyOnce("is full: its replicas leave");
            cluster.closeAndForget();
        }
    }

    /**
     * An older leader drops the full follower for its lag, and an older controller leaves the leaderships where they are. As with the
     * defaults, the balance is slower than that drop: else it would elect the full replica again and again.
     */
    @Tag("long")
    @ParameterizedTest
    @EnumSource(value = Version.class, names = "TODAY", mode = EnumSource.Mode.EXCLUDE)
    void nothingIsLostBesideAnOlderNode(Version older) {
        try (SmallDisk disk = SmallDisk.mount(96);
                ClusterOfProcesses cluster = ClusterOfProcesses.start(
                        3,
                        SETTINGS.with("replica.lag.time.max.ms", "3000")
                                .with("leader.imbalance.check.interval.seconds", "30"),
                        (node, same) -> node == FULL
                                ? same.withData(disk.folder("data"))
                                : same.running(node == 3 ? older : Version.TODAY))) {
            try (Workload workload = Workload.replicated(cluster, BUSY, 3)) {
                workload.awaitProgress(1_000);

                disk.fillUp();
                if (cluster.controller() == 3) {
                    await("the refusal", () -> cluster.node(FULL).log().contains("the controller is too old"));
                } else {
                    await("the full node is in no ISR", () -> isInNoIsr(cluster, BUSY));
                    workload.awaitProgressEverywhere(200);
                }

                disk.free();
                cluster.awaitAllInSync(BUSY);
                workload.awaitProgress(1_000);
                workload.finish();
            }
            cluster.closeAndForget();
        }
    }

    /** Both are led by the node that will be full. The idle one has two segments, together less than the margin of a full disk. */
    private static void fillQuietTopics(String bootstrap) {
        JavaClients.createTopic(bootstrap, new NewTopic(SOLE, Map.of(0, List.of(FULL))));
        JavaClients.produce(bootstrap, SOLE, 0, 100);
        JavaClients.createTopic(
                bootstrap,
                new NewTopic(IDLE, Map.of(0, List.of(FULL, 1, 3)))
                        .configs(Map.of("segment.bytes", "1048576", "file.delete.delay.ms", "0")));
        try (Producer<String, String> producer = JavaClients.producer(bootstrap, Map.of())) {
            for (int i = 0; i < IDLE_RECORDS; i++) {
                JavaClients.get(producer.send(new ProducerRecord<>(IDLE, "x".repeat(100_000))));
            }
        }
    }

    /** The full replica has every record of this topic, so only its lack of room keeps it out. */
    private static void assertIdleTopicStaysAwayAndShrinks(ClusterOfProcesses cluster, SmallDisk disk) {
        TopicPartition idle = new TopicPartition(IDLE, 0);
        assertThat(hasFirstSegment(disk)).isTrue();
        try (Admin admin = JavaClients.admin(cluster.bootstrap())) {
            JavaClients.get(admin.deleteRecords(Map.of(idle, RecordsToDelete.beforeOffset(IDLE_RECORDS - 1)))
                    .all());
            await("the first segment is deleted on the full disk", () -> !hasFirstSegment(disk));
            assertThat(JavaClients.get(admin.electLeaders(ElectionType.PREFERRED, Set.of(idle))
                                    .partitions())
                            .get(idle))
                    .containsInstanceOf(PreferredLeaderNotAvailableException.class);
        }
    }

    private static boolean hasFirstSegment(SmallDisk disk) {
        return Files.exists(disk.folder("data").resolve("data/idle-0/00000000000000000000.log"));
    }

    private static boolean isInNoIsr(ClusterOfProcesses cluster, String topic) {
        return cluster.inSyncReplicas(topic).values().stream().noneMatch(isr -> isr.contains(FULL));
    }

    private static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what).atMost(ClusterOfProcesses.WITHIN).until(condition);
    }
}
