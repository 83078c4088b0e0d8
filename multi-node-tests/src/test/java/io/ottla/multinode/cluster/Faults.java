package io.ottla.multinode.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.Form;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.workload.QueueWorkload;
import io.ottla.multinode.workload.Workload;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fails the nodes of a cluster of three under load. No acknowledged record may be lost, duplicated or reordered. */
abstract class Faults {
    private static final long SOME = 1_500;

    private final ClusterOfProcesses cluster;

    Faults(ClusterOfProcesses cluster) {
        this.cluster = cluster;
    }

    /** Whatever a test did, the next one finds three nodes. */
    @AfterEach
    void reviveAll() {
        cluster.reviveAll();
    }

    @Test
    @Tag("long")
    void aKilledLeaderIsReplaced() {
        under("killed-leader", workload -> killAndRestart(workload, cluster.leader("killed-leader", 0)));
    }

    @Test
    @Tag("long")
    void aKilledFollowerIsGoneOnWithout() {
        under("killed-follower", workload -> killAndRestart(workload, cluster.follower("killed-follower", 0)));
    }

    @Test
    void aKilledControllerIsReplaced() {
        under("killed-controller", workload -> killAndRestart(workload, cluster.controller()));
    }

    /** Two of three at once leave no majority: nothing is acknowledged until one of them is back, and then everything goes on. */
    @Test
    @Tag("long")
    void theControllerAndALeaderThatAreKilledAtOnceComeBack() {
        under("both", workload -> {
            int controller = cluster.controller();
            int leader = cluster.leader("both", 0);
            int other = leader == controller ? cluster.follower("both", 0) : leader;
            List<OttlaProcess> both =
                    Stream.of(controller, other).map(cluster::node).toList();
            both.forEach(OttlaProcess::kill9);
            cluster.node(other).restart();
            workload.awaitProgress(SOME);
            cluster.node(controller).restart();
            workload.awaitProgress(SOME);
        });
    }

    @Test
    void allThatAreKilledAtOnceComeBack() {
        underTiered("all", workload -> {
            cluster.nodes().forEach(OttlaProcess::kill9);
            cluster.nodes().forEach(OttlaProcess::relaunch);
            cluster.nodes().forEach(OttlaProcess::awaitReady);
            workload.awaitProgress(SOME);
        });
    }

    @Test
    @Tag("long")
    void aLeaderThatStandsStillIsReplacedAndComesBack() {
        under("standstill", workload -> haltAndContinue(workload, cluster.leader("standstill", 0)));
    }

    @Test
    void aControllerThatStandsStillIsReplacedAndComesBack() {
        under("halted-controller", workload -> {
            int controller = cluster.controller();
            haltAndContinue(workload, controller);

            assertThat(others(controller))
                    .as("the next controller gives a downed node no new interval")
                    .anyMatch(node -> cluster.node(node)
                            .log()
                            .contains("fencing broker " + controller + ": its node was downed"));
        });
    }

    @Test
    @Tag("long")
    void everyNodeIsRestartedInTurn() {
        under("rolling", workload -> {
            for (OttlaProcess node : cluster.nodes()) {
                node.terminate();
                workload.awaitProgress(SOME);
                node.restart();
                cluster.awaitBrokers(1, 2, 3);
            }
        });
    }

    /** It fetches everything anew; when another one then dies, what it has is what counts. */
    @Test
    @Tag("long")
    void aNodeThatReturnsWithAnEmptyDiskIsFilledAndCountsAgain() {
        under("empty-disk", workload -> {
            int wiped = cluster.leader("empty-disk", 0);
            cluster.node(wiped).kill9();
            workload.awaitProgress(SOME);
            cluster.node(wiped).wipe();
            cluster.node(wiped).restart();
            cluster.awaitAllInSync("empty-disk");
            killAndRestart(workload, wiped % 3 + 1);
        });
    }

    /** Each node in turn is killed, halted, and loses its disk. */
    @Test
    @Tag("long")
    void aTieredTopicKeepsEveryRecordThroughKillsStandstillsAndEmptyDisks() {
        underTiered("tiered", workload -> {
            for (int node = 1; node <= 3; node++) {
                killAndRestart(workload, node);
                cluster.awaitAllInSync("tiered");
                haltAndContinue(workload, node % 3 + 1);
                List.of("tiered", "__consumer_offsets", "__transaction_state").forEach(cluster::awaitAllInSync);
                cluster.node(node).kill9();
                cluster.node(node).wipe();
                workload.awaitTrimmed();
                cluster.node(node).restart();
                List.of("tiered", "__consumer_offsets", "__transaction_state").forEach(cluster::awaitAllInSync);
            }
        });
    }

    /** The short form kills a leader of the queue. The long form kills or halts every node in turn, and then all. */
    @Test
    void aQueueKeepsItsAcknowledgementsAndDeadLetters() {
        try (QueueWorkload queue = new QueueWorkload(cluster, "jobs")) {
            queue.awaitProgress(1_000);
            List<String> topics = List.of("jobs", queue.letters(), "__consumer_offsets", "__share_group_state");
            for (int round = 0; round < Form.of(1, 9); round++) {
                topics.forEach(cluster::awaitAllInSync);
                int node = round == 0 ? cluster.leader("jobs", 0) : 1 + round % 3;
                queue.beforeFault();
                if (round == 8) {
                    cluster.nodes().forEach(OttlaProcess::kill9);
                } else if (round % 4 == 3) {
                    cluster.node(node).sigstop();
                    cluster.awaitAgreement(others(node));
                    queue.awaitProgress(1_000);
                    cluster.node(node).sigcont();
                } else {
                    cluster.node(node).kill9();
                    queue.awaitProgress(1_000);
                }
                cluster.reviveAll();
                queue.awaitProgress(1_000);
            }
            queue.finish();
        }
    }

    private void killAndRestart(Workload workload, int node) {
        cluster.node(node).kill9();
        workload.awaitProgress(SOME);
        cluster.node(node).restart();
        cluster.awaitBrokers(1, 2, 3);
    }

    /** It stands still until the others have gone on without it, and then finds out that it is no member any more. */
    private void haltAndContinue(Workload workload, int node) {
        cluster.node(node).sigstop();
        cluster.awaitAgreement(others(node));
        workload.awaitAcknowledged(SOME);
        cluster.node(node).sigcont();
        cluster.awaitAgreement(1, 2, 3);
    }

    private static Integer[] others(int node) {
        return Stream.of(1, 2, 3).filter(other -> other != node).toArray(Integer[]::new);
    }

    /** The records from before and during the faults are read back from the store. */
    private void underTiered(String topic, Consumer<Workload> faults) {
        under(Workload.tiered(cluster, topic, 3), topic, faults.andThen(Workload::awaitTrimmed));
    }

    private void under(String topic, Consumer<Workload> faults) {
        under(Workload.replicated(cluster, topic, 3), topic, faults);
    }

    private void under(Workload begun, String topic, Consumer<Workload> faults) {
        try (Workload workload = begun) {
            workload.awaitProgress(SOME);
            // Two may be killed at once: a copy that was not in sync before is none.
            List.of(topic, "__consumer_offsets", "__transaction_state").forEach(cluster::awaitAllInSync);
            faults.accept(workload);
            workload.awaitProgress(SOME);
            workload.finish();
        }
    }
}
