package io.ottla.multinode.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.ClusterExtension;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.Form;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeView;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Wholeness;
import io.ottla.multinode.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * One node grows to five and shrinks to three, by the manual and under the history checker. The fourth node gets its share by itself.
 * The fifth gets it by {@code --execute}; the long form first kills it as the target of moves, and later the controller.
 */
@Tag("long")
@Tag("part:cluster")
class GrowthIT {
    private static final String TOPIC = "work";
    private static final int PARTITIONS = Form.of(8, 48);
    private static final int SOME = 200;
    private static final Duration BALANCED_WITHIN = Duration.ofMinutes(5);

    @RegisterExtension
    static final ClusterExtension EXTENSION = ClusterExtension.with(
            1,
            settings -> settings.with("log.dirs", "volume1/ottla,volume2/ottla")
                    .with("default.replication.factor", "3")
                    .with("leader.imbalance.check.interval.seconds", "3")
                    .with("ottla.balance.settle.ms", "2000")
                    .with("ottla.balance.moves.per.broker", "8")
                    // The disk of the machine that tests may be fuller than the defaults allow.
                    .with("ottla.balance.disk.high.percent", "100")
                    .with("ottla.balance.disk.low.percent", "100"));

    private final ClusterOfProcesses cluster = EXTENSION.cluster();

    @Test
    void everyNodeGetsItsShareAndNothingIsLost() {
        Workload.Traffic traffic = new Workload.Traffic(cluster.bootstrap(), 200);
        try (Workload workload = Workload.growing(cluster, TOPIC, PARTITIONS, traffic)) {
            workload.awaitProgress(SOME);
            IntStream.rangeClosed(2, 4).forEach(id -> cluster.join(UnaryOperator.identity()));
            awaitEvenShares(List.of(1, 2, 3, 4));

            balance("--mode", "plan");
            cluster.join(UnaryOperator.identity());
            await().untilAsserted(() -> assertThat(balance())
                    .contains("and broker 5 has 0", "The mode is plan", "cluster balance --execute"));
            if (Form.of(false, true)) {
                loseTheTargetAndThenTheController(workload);
            }
            assertThat(balance("--execute")).contains("The cluster is balanced.");
            awaitEvenShares(List.of(1, 2, 3, 4, 5));

            drainADirectoryOfTheFirstNode();
            remove(5, List.of(1, 2, 3, 4));
            remove(2, List.of(1, 3, 4));
            workload.awaitProgress(SOME);
            workload.finish();
        }
    }

    private void loseTheTargetAndThenTheController(Workload workload) {
        Map<TopicPartition, Set<Integer>> before = assigned();
        limitMovesTo(1);
        balance("--execute", "--timeout", "0");
        await().until(() -> assigned().values().stream().anyMatch(ids -> ids.size() > 3));
        cluster.node(5).kill9();
        await().atMost(BALANCED_WITHIN).until(() -> assigned().values().stream().allMatch(ids -> ids.size() == 3));
        assigned().forEach((partition, ids) -> {
            // A log of no bytes is complete at once, whatever the limit.
            if (!ids.contains(5)) {
                assertThat(ids).as("the replicas of %s", partition).isEqualTo(before.get(partition));
            }
        });
        assertThat(balance()).contains("the brokers [5] are down");

        cluster.node(5).restart();
        await().until(() -> assigned().values().stream().anyMatch(ids -> ids.size() > 3));
        OttlaProcess controller = cluster.node(cluster.controller());
        controller.kill9();
        controller.restart();
        limitMovesTo(50 << 20);
        workload.awaitProgress(SOME);
    }

    private void limitMovesTo(int bytesPerSecond) {
        var entry = new ConfigEntry("ottla.balance.bytes.per.second", String.valueOf(bytesPerSecond));
        try (Admin admin = JavaClients.admin(cluster.bootstrap())) {
            JavaClients.get(admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.BROKER, ""),
                            List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET))))
                    .all());
        }
    }

    private void drainADirectoryOfTheFirstNode() {
        Path drained = cluster.node(1).logDirs().get(0);
        assertThat(replicasIn(drained)).isNotEmpty();

        balance("--drain-dir", "1:" + drained);

        assertThat(replicasIn(drained)).isEmpty();
    }

    private Set<TopicPartition> replicasIn(Path directory) {
        try (Admin admin = JavaClients.admin(cluster.bootstrap())) {
            return JavaClients.get(admin.describeLogDirs(List.of(1)).allDescriptions()).get(1).entrySet().stream()
                    .filter(entry -> directory.endsWith(entry.getKey()))
                    .findAny()
                    .orElseThrow()
                    .getValue()
                    .replicaInfos()
                    .keySet();
        }
    }

    private void remove(int node, List<Integer> left) {
        String[] command = {"cluster", "decommission", String.valueOf(node), "--yes"};
        assertThat(Ottla.at(cluster.node(1).bootstrap(), command).output()).contains("is empty");
        cluster.node(node).terminate();
        cluster.awaitAgreement(left.toArray(Integer[]::new));
        assertThat(Ottla.at(cluster.node(1).bootstrap(), command).output()).contains("no longer part");
        Wholeness.await(cluster, left);
    }

    private void awaitEvenShares(List<Integer> nodes) {
        await().atMost(BALANCED_WITHIN).untilAsserted(() -> {
            Collection<NodeView.Replicas> all = cluster.seenBy(1).partitions().values();
            assertThat(all).allMatch(one -> one.assigned().size() == 3);
            for (int node : nodes) {
                double replicas =
                        all.stream().filter(one -> one.inSync().contains(node)).count();
                double leaders =
                        all.stream().filter(one -> one.leader() == node).count();
                assertThat(replicas).as("replicas of %s", node).isCloseTo(3.0 * all.size() / nodes.size(), within(1.0));
                assertThat(leaders).as("leaders of %s", node).isCloseTo(1.0 * all.size() / nodes.size(), within(1.0));
            }
        });
    }

    private Map<TopicPartition, Set<Integer>> assigned() {
        return cluster.seenBy(1).partitions().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().assigned()));
    }

    private String balance(String... options) {
        String[] words = Stream.concat(Stream.of("cluster", "balance"), Stream.of(options))
                .toArray(String[]::new);
        return Ottla.at(cluster.node(3).bootstrap(), words)
                .within(BALANCED_WITHIN)
                .output();
    }
}
