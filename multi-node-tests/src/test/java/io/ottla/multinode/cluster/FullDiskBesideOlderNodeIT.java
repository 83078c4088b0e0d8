package io.ottla.multinode.cluster;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.SmallDisk;
import io.ottla.multinode.harness.Version;
import io.ottla.multinode.workload.Workload;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The disk of one of three nodes fills up while clients work, and has room again. Another node runs an earlier release. */
@Tag("long")
@Tag("part:broker")
class FullDiskBesideOlderNodeIT {
    private static final int FULL = 2;
    private static final String BUSY = "filling";

    private static final NodeSettings SETTINGS = NodeSettings.named("FullDiskBesideOlderNodeIT")
            .with("leader.imbalance.check.interval.seconds", "1")
            .with("default.replication.factor", "3")
            .with("min.insync.replicas", "2")
            .with("log.initial.task.delay.ms", "0")
            .with("log.retention.check.interval.ms", "500");

    /**
     * An older leader drops the full follower for its lag, and an older controller leaves the leaderships where they are. As with the
     * defaults, the balance is slower than that drop: else it would elect the full replica again and again.
     */
    @ParameterizedTest
    @EnumSource(names = {"PREVIEW", "V0_1_0", "V0_2_0"})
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

    private static boolean isInNoIsr(ClusterOfProcesses cluster, String topic) {
        return cluster.inSyncReplicas(topic).values().stream().noneMatch(isr -> isr.contains(FULL));
    }

    private static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what).atMost(ClusterOfProcesses.WITHIN).until(condition);
    }
}
