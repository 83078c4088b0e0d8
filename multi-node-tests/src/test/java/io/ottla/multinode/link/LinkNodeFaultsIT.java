package io.ottla.multinode.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.ClusterExtension;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.Form;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeExtension;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.history.Stored;
import io.ottla.multinode.workload.FinalLogs;
import io.ottla.multinode.workload.ReplicaLogs;
import io.ottla.multinode.workload.Workload;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Nodes of a cluster of three fail while it is the target or the source of a link. */
@Tag("faults")
@Tag("part:mirror")
class LinkNodeFaultsIT {
    @RegisterExtension
    static final NodeExtension ONE = NodeExtension.with(settings -> settings.renamed("link-single"));

    @RegisterExtension
    static final ClusterExtension THREE = ClusterExtension.of(3);

    private final ClusterOfProcesses cluster = THREE.cluster();

    @AfterEach
    void reviveAll() {
        cluster.reviveAll();
    }

    /** The long form kills every leader, the controller and the keeper. A new topic shows that a keeper works. */
    @Test
    void nodesOfTheTargetAreKilledInTurn() {
        try (Workload workload = Workload.single(ONE.bootstrap(), "each", 3)) {
            Operator operator = Operator.link(cluster.node(1), "each", ONE.bootstrap());
            operator.awaitStatus("MIRRORING");
            cluster.awaitAllInSync("each");
            for (int node : Form.of(List.of(cluster.leader("each", 0)), List.of(1, 2, 3))) {
                cluster.node(node).kill9();
                JavaClients.createTopic(ONE.bootstrap(), "each-" + node, 1, Map.of());
                new Operator(cluster.node(node % 3 + 1), "each").awaitStatus("  each-" + node);
                cluster.reviveAll();
                cluster.awaitAllInSync("each");
            }
            operator.finish(workload, Optional.of(new ReplicaLogs(cluster)));
        }
    }

    @Test
    @Tag("long")
    void theWholeTargetIsKilled() {
        try (Workload workload = Workload.single(ONE.bootstrap(), "whole", 3)) {
            Operator operator = Operator.link(cluster.node(1), "whole", ONE.bootstrap());
            workload.awaitProgress(2_000);
            cluster.nodes().forEach(OttlaProcess::kill9);
            cluster.reviveAll();
            operator.finish(workload, Optional.of(new ReplicaLogs(cluster)));
        }
    }

    @Test
    @Tag("long")
    void aFailoverUnderLoadWithoutTheControllerKeepsAPrefix() {
        try (Workload workload = Workload.single(ONE.bootstrap(), "closing", 6)) {
            int controller = cluster.controller();
            Operator operator = Operator.link(cluster.node(controller % 3 + 1), "closing", ONE.bootstrap());
            Awaitility.await()
                    .until(() -> FinalLogs.read(cluster.bootstrap(), "closing")
                                    .records()
                                    .size()
                            == 6);
            var first = CompletableFuture.supplyAsync(
                    () -> operator.command("failover", "--all").run());
            cluster.node(controller).kill9();
            Awaitility.await()
                    .atMost(ClusterOfProcesses.WITHIN)
                    .untilAsserted(() ->
                            operator.command("failover", "--topic", "closing").output());
            first.join();
            workload.finish();
        }
        cluster.reviveAll();
        FinalLogs source = FinalLogs.read(ONE.bootstrap(), "closing");
        FinalLogs copy = FinalLogs.read(cluster.bootstrap(), "closing");
        // The failover aborts a transaction that the source may commit, so each writer is compared by itself.
        assertThat(copy.records()).hasSize(6);
        copy.records().forEach((partition, records) -> {
            var originals = byWriter(source.records().get(partition));
            byWriter(records)
                    .forEach((writer, own) -> assertThat(originals.get(writer)).startsWith(own.toArray(Stored[]::new)));
        });
        JavaClients.produce(cluster.bootstrap(), "closing", 0, 1);
    }

    @Test
    @Tag("long")
    void leadersOfTheSourceAreKilledAndHalted() {
        try (Workload workload = Workload.replicated(cluster, "source", 3)) {
            Operator operator = Operator.link(ONE.process(), "source", cluster.bootstrap());
            cluster.node(cluster.leader("source", 0)).kill9();
            workload.awaitProgress(1_500);
            cluster.reviveAll();
            cluster.awaitAllInSync("source");
            cluster.node(cluster.leader("source", 0)).sigstop();
            workload.awaitProgress(1_500);
            cluster.reviveAll();
            operator.finish(workload, Optional.empty());
        }
    }

    private static Map<String, List<Stored>> byWriter(List<Stored> records) {
        return records.stream()
                .collect(Collectors.groupingBy(stored -> stored.message().writer()));
    }
}
