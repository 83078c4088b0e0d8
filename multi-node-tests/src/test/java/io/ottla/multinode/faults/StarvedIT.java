package io.ottla.multinode.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.ClusterExtension;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.CpuHogs;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Wholeness;
import io.ottla.multinode.workload.Workload;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Three nodes beside CPU hogs, at a load of 15 for each core, for {@code -Dottla.starve.seconds=n}. {@code make starve} runs it. */
@Tag("long")
@Tag("part:cluster")
class StarvedIT {
    private static final Duration LENGTH = Duration.ofSeconds(Long.getLong("ottla.starve.seconds", 60));
    /** The history of both writers fits into the tests' heap up to so many records each. A longer run writes more slowly. */
    private static final long RECORDS_MAX = 300_000;

    private static final long RECORDS_PER_SECOND_MAX = 1_000;

    private static final int SOME = 100;
    private static final List<Integer> NODES = List.of(1, 2, 3);

    @RegisterExtension
    static final ClusterExtension EXTENSION = ClusterExtension.of(3);

    @Test
    void restartsNoNodeButTheControllersAndLosesAndDoublesNothing() {
        ClusterOfProcesses cluster = EXTENSION.cluster();
        int rate = (int) Math.min(RECORDS_PER_SECOND_MAX, RECORDS_MAX / LENGTH.toSeconds());
        try (Workload workload =
                Workload.replicated(cluster, "starved", 3, new Workload.Traffic(cluster.bootstrap(), rate))) {
            workload.awaitProgress(SOME);
            Wholeness.await(cluster, NODES);
            Restarts restarts = new Restarts(cluster);

            Duration longestWait = starve(workload);

            Wholeness.await(cluster, NODES);
            workload.awaitProgress(SOME);
            workload.finish();
            System.out.printf(
                    "starved for %d s: %d records checked; longest wait for a write: %d ms%n",
                    LENGTH.toSeconds(), workload.acknowledged(), longestWait.toMillis());
            System.out.printf("restarts of the controller's node: %d%n", restarts.assertOnlyOfController());
        }
    }

    @Test
    void newNodesFormAClusterAndOneWithoutABrokerJoinsIt() {
        try (CpuHogs hogs = CpuHogs.start();
                ClusterOfProcesses fresh = ClusterOfProcesses.start(2, NodeSettings.named("StarvedIT-new"))) {
            OttlaProcess gateway = fresh.join(same -> same.with("ottla.roles", "http"));

            assertThat(gateway.health("ready")).isEqualTo(200);
            assertThat(hogs.areAlive()).as("all %s hogs spin", hogs.count()).isTrue();
            fresh.closeAndForget();
        }
    }

    @Test
    void withALongerSilenceThreeNodesFormAClusterAndAFourthJoinsWithoutADowning() {
        NodeSettings patient = NodeSettings.named("StarvedIT-patient").with("ottla.silence.ms", "8000");
        try (CpuHogs hogs = CpuHogs.start();
                ClusterOfProcesses fresh = ClusterOfProcesses.start(3, patient)) {
            fresh.join(same -> same).awaitHealth("ready", 200);

            assertThat(fresh.nodes()).allSatisfy(node -> assertThat(node.log()).doesNotContain("downing"));
            assertThat(hogs.areAlive()).as("all %s hogs spin", hogs.count()).isTrue();
            fresh.closeAndForget();
        }
    }

    /** Writers must go on beside the CPU hogs. Returns the longest time without an acknowledgement. */
    private static Duration starve(Workload workload) {
        long longestNanos = 0;
        try (CpuHogs hogs = CpuHogs.start()) {
            long begun = System.nanoTime();
            while (Scene.since(begun).compareTo(LENGTH) < 0) {
                long waitBegun = System.nanoTime();
                workload.awaitAcknowledged(1);
                longestNanos = Math.max(longestNanos, System.nanoTime() - waitBegun);
            }
            assertThat(hogs.areAlive()).as("all %s hogs spin", hogs.count()).isTrue();
        }
        return Duration.ofNanos(longestNanos);
    }
}
