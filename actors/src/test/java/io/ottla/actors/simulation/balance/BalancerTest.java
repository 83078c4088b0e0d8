package io.ottla.actors.simulation.balance;

import static io.ottla.actors.simulation.balance.BalancedCluster.GB;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.config.Cordon;
import io.ottla.actors.controller.Controller.NewTopic;
import io.ottla.actors.controller.state.balance.BalanceOrders;
import io.ottla.actors.controller.state.balance.BalanceRun;
import io.ottla.actors.controller.state.balance.Goal;
import io.ottla.actors.controller.state.balance.Move;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.DrainedBrokers;
import io.ottla.actors.metadata.Mover;
import io.ottla.balance.BalanceMode;
import io.ottla.balance.BalanceOrder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator sees of the balancer in single situations. The invariants of the simulation hold in each. */
@Tag("system")
@Tag("part:cluster")
class BalancerTest {
    private final BalancedCluster cluster = new BalancedCluster();

    @Test
    void aFourthBrokerGetsAQuarterOfEachTopicAndThenNothingMoves() {
        cluster.join(1, 2, 3);
        cluster.create("large", 200, 3, GB);
        cluster.create("small", 100, 3, 1_000);

        cluster.join(4).runUntilQuiet();

        assertThat(cluster.replicas().values()).containsOnly(225);
        assertThat(cluster.leaders().values()).containsOnly(75);
        assertThat(cluster.copies()).hasSize(225).allMatch(move -> move.to() == 4);
        assertThat(cluster.copies())
                .filteredOn(move -> move.topic().equals("small"))
                .hasSize(75);
        assertThat(cluster.sizes.keySet())
                .filteredOn(id ->
                        id.topic().equals("small") && cluster.partition(id).leader() == 4)
                .hasSizeBetween(23, 27);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 30})
    void aBrokerThatAnOperatorEmptiesInBatchesStaysEmptyUntilThePlanIsRun(int batch) {
        cluster.join(1, 2, 3);
        cluster.create("logs", 90, 1, 1_000);
        cluster.runUntilQuiet();

        for (int moved = 0; cluster.replicas().get(3) > 0; ) {
            TopicIdPartition next = cluster.sizes.keySet().stream()
                    .filter(id -> cluster.partition(id).replicas().equals(List.of(3)))
                    .findFirst()
                    .orElseThrow();
            cluster.reassign(next, List.of(1 + moved % 2));
            cluster.run(++moved % batch == 0 ? 120 : 3);
        }
        cluster.changeController();
        cluster.runUntilQuiet();

        assertThat(cluster.copies()).noneMatch(move -> move.to() == 3);
        assertThat(cluster.round().unmet().toString()).contains("an operator has moved replicas away from broker 3");

        cluster.order(BalanceOrder.EXECUTE, "");
        cluster.runUntilQuiet();
        assertThat(cluster.replicas().values()).containsOnly(30);
    }

    @Test
    void pinnedLeadersGoToTheirRackAndTheBalancerLeavesThemThere() {
        IntStream.rangeClosed(1, 6).forEach(id -> cluster.join(id, "zone-" + id % 3, 1_000 * GB));
        cluster.create("orders", 60, 3, 1_000);
        cluster.create("others", 60, 3, 1_000);
        cluster.runUntilQuiet();

        cluster.alter(ConfigResource.topic("orders"), "ottla.leader.rack", "zone-1");
        cluster.runUntilQuiet();
        long settled = cluster.image.sequenceNr();
        cluster.run(3_700);

        assertThat(cluster.sizes.keySet())
                .filteredOn(id -> id.topic().equals("orders"))
                .map(id -> cluster.partition(id).leader())
                .containsOnly(1, 4);
        assertThat(cluster.image.sequenceNr())
                .as("changes after the cluster has settled")
                .isEqualTo(settled);
    }

    @Test
    void anOperatorsSingleMoveDoesNotKeepLaterReplicasFromItsBroker() {
        cluster.join(1, 2, 3);
        cluster.create("logs", 90, 1, 1_000);
        TopicIdPartition one = cluster.sizes.keySet().stream()
                .filter(id -> cluster.partition(id).leader() == 3)
                .findFirst()
                .orElseThrow();
        cluster.reassign(one, List.of(1));
        cluster.runUntilQuiet();

        assertThat(cluster.image.config(BalanceRun.PLACE)).doesNotContainKey("vacated");
    }

    @Test
    void aClusterThatGrowsFromOneToFiveSpreadsReplicasAndLeaders() {
        cluster.join(1);
        cluster.create("orders", 100, -1, 1_000);
        cluster.set(BalanceMode.SETTING, "off");
        cluster.join(2).run(5);
        cluster.join(3).runUntilQuiet();
        assertThat(cluster.leaders().values()).as("by healing alone").containsOnly(33, 34);

        cluster.set(BalanceMode.SETTING, "auto");
        cluster.join(4).runUntilQuiet();
        cluster.join(5).runUntilQuiet();

        assertThat(cluster.replicas().values()).containsOnly(60);
        assertThat(cluster.leaders().values()).containsOnly(20);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void healingSpreadsLeaders(boolean migrated) {
        BalancedCluster old = new BalancedCluster(1, migrated, Set.of()).join(1);
        old.set(BalanceMode.SETTING, "off");
        old.create("orders", 10, -1, 1_000);
        old.join(2, 3).runUntilQuiet();
        assertThat(old.leaders().values()).containsOnly(3, 4);

        old.join(4).set(DrainedBrokers.SETTING, 1);
        old.runUntilQuiet();

        assertThat(old.leaders())
                .containsEntry(1, 0)
                .allSatisfy((id, count) -> assertThat(count).isLessThan(5));
    }

    @Test
    void whenARunEndsTheLeadersThatHealingChoseLeadToo() {
        cluster.join(1);
        cluster.create("orders", 20, -1, 1_000);
        cluster.join(2, 3).run(5);

        cluster.join(4).run(150);

        assertThat(cluster.leaders().values()).containsOnly(5);
    }

    @Test
    void aRoundThatHasNotSeenTheMovesOfTheLastBeginsNothing() {
        threeThenFour();
        BalanceOrders first = ordersToMove(0);
        BalanceOrders second = ordersToMove(1);

        cluster.write(first);
        cluster.write(second);

        assertThat(cluster.begun).isEqualTo(first.start());
    }

    @Test
    void movesWaitUntilTheClusterHasSettled() {
        threeThenFour();
        cluster.run(50);
        assertThat(cluster.round().paused().message()).contains("moves begin in 10 s");
        assertThat(cluster.begun).isEmpty();

        cluster.run(31);

        assertThat(cluster.begun).isNotEmpty();
        assertThat(cluster.status.runningMoves()).isEqualTo(4);
    }

    @Test
    void aRollingRestartMovesNothing() {
        threeThenFour();
        for (int id = 1; id <= 4; id++) {
            cluster.stop(cluster.brokers.get(id));
            cluster.run(200);
            assertThat(cluster.status.paused().reason()).isEqualTo("broker_down");
            cluster.start(cluster.brokers.get(id));
            cluster.changeController();
            cluster.run(45);
        }

        assertThat(cluster.begun).isEmpty();
    }

    @Test
    void aBrokerWithinATenthOfItsShareIsLeftAlone() {
        cluster.join(1, 2, 3);
        cluster.create("even", 300, 1, 1_000);
        placeByHand("some", 12, List.of(1));
        cluster.runUntilQuiet();
        assertThat(cluster.begun).isEmpty();

        placeByHand("more", 12, List.of(1));
        cluster.runUntilQuiet();

        assertThat(cluster.replicas().values()).containsOnly(108);
    }

    @Test
    void aClusterFromBeforeTheBalancerOnlyPlansUntilAnOperatorRunsThePlan() {
        BalancedCluster upgraded = new BalancedCluster(1, true, Set.of()).join(1, 2, 3);
        upgraded.create("orders", 12, 3, GB);
        upgraded.join(4).runUntilQuiet();
        assertThat(upgraded.status.plannedMoves()).isGreaterThanOrEqualTo(9);
        assertThat(upgraded.status.mode()).isEqualTo("plan");
        assertThat(upgraded.begun).isEmpty();
        upgraded.order(BalanceOrder.EXECUTE, "");
        upgraded.runUntil(() -> !upgraded.round().executing());

        assertThat(upgraded.replicas().values()).containsOnly(9);
        assertThat(upgraded.leaders().values()).containsOnly(3);
    }

    @Test
    void aNewControllerFinishesTheRun() {
        threeThenFour();
        cluster.set(BalanceMode.SETTING, "plan");
        cluster.order(BalanceOrder.EXECUTE, "");
        cluster.runUntil(() -> cluster.replicas().get(4) >= 28);

        cluster.changeController();
        cluster.runUntilQuiet();

        assertThat(cluster.replicas().values()).containsOnly(30);
        assertThat(cluster.status.executing()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"dies", "fills", "is decommissioned", "is no longer wanted"})
    void theOriginalReplicasStayWhenTheTarget(String fate) {
        cluster.join(1, 2, 3);
        cluster.create("orders", 12, 3, 100 * GB);
        Map<Integer, Integer> before = cluster.replicas();
        DiskBroker target = cluster.join(4, null, 10_000 * GB);
        cluster.runUntil(() -> cluster.begun.size() == 4);

        switch (fate) {
            case "dies" -> cluster.stop(target);
            case "fills" -> target.disks.get(0).otherBytes = 9_000 * GB;
            case "is decommissioned" -> cluster.set(DrainedBrokers.SETTING, 4);
            default -> cluster.set(BalanceMode.SETTING, "plan");
        }
        cluster.runUntilQuiet();

        assertThat(cluster.replicas()).containsAllEntriesOf(before).containsEntry(4, 0);
        assertThat(cluster.begun).hasSize(4);
    }

    @Test
    void aMoveWhoseLogFailsAtItsTargetIsNotTriedAgainAndAgain() {
        threeThenFour();

        for (int second = 0; second < 300; second++) {
            cluster.step();
            cluster.brokers.get(4).replicas.values().forEach(replica -> replica.offline = true);
        }

        assertThat(cluster.copies()).isNotEmpty().extracting(Move::partition).doesNotHaveDuplicates();
        assertThat(cluster.replicas()).containsEntry(4, 0);
    }

    @Test
    void whatAnOperatorPlacedStaysUntilItIsUnpinned() {
        cluster.join(1, 2, 3, 4);
        placeByHand("orders", 12, List.of(1, 2));
        cluster.runUntilQuiet();
        assertThat(cluster.begun).isEmpty();
        assertThat(cluster.status.pinnedPartitions()).isEqualTo(12);
        assertThat(cluster.status.unmet().get(0).message()).contains("keeps 12 replicas", "pinned");

        cluster.order(BalanceOrder.UNPIN, "orders:3, orders:4");
        cluster.runUntilQuiet();
        assertThat(cluster.begun).isNotEmpty().allMatch(move -> move.partition() == 3 || move.partition() == 4);

        cluster.order(BalanceOrder.UNPIN, "orders");
        cluster.order(BalanceOrder.EXECUTE, "");
        cluster.runUntilQuiet();
        assertThat(cluster.replicas().values()).containsOnly(6);
    }

    @Test
    void aNewBrokerGetsItsShareOfTheBytesAlsoFromTopicsOfOnePartition() {
        cluster.join(1, 2, 3);
        for (int topic = 0; topic < 24; topic++) {
            cluster.create("t" + topic, 1, 3, topic % 3 == 0 ? GB : 0);
        }

        cluster.join(4).runUntilQuiet();

        assertThat(cluster.brokers.values())
                .allSatisfy(
                        broker -> assertThat(broker.disks.get(0).usedBytes()).isBetween(5 * GB, 7 * GB));
    }

    @Test
    void aBrokerWithoutARackBesideOthersGetsItsShareAndIsNamed() {
        for (int id = 1; id <= 3; id++) {
            cluster.join(id, "a", 1_000 * GB);
        }
        cluster.create("orders", 24, 2, GB);

        cluster.join(4).runUntilQuiet();
        cluster.create("later", 24, 2, GB);

        assertThat(cluster.replicas().values()).containsOnly(24);
        assertThat(cluster.status.unmet()).singleElement().asString().contains("racks", "[4] have no rack");
    }

    @Test
    void noReplicaLeavesItsRackForABrokerThatMayStandInAnother() {
        List.of("a", "b", "c").forEach(rack -> cluster.join(cluster.brokers.size() + 1, rack, 1_000 * GB));
        cluster.create("orders", 12, 3, GB);

        cluster.join(4).runUntilQuiet();

        assertThat(cluster.copies()).isEmpty();
    }

    @Test
    void excludedTopicsStay() {
        cluster.join(1, 2).set("ottla.balance.exclude.topics", "audit,logs.*");
        Stream.of("audit", "audit2", "logs.web").forEach(topic -> cluster.create(topic, 10, 1, 1_000));

        cluster.join(3).runUntilQuiet();

        assertThat(cluster.begun).isNotEmpty().allMatch(move -> move.topic().equals("audit2"));
    }

    @Test
    void aNewRackGetsAReplicaOfEveryPartitionAndThePlanSaysWhyItHasMost() {
        IntStream.rangeClosed(1, 4).forEach(id -> cluster.join(id, id <= 2 ? "a" : "b", 1_000 * GB));
        cluster.create("orders", 20, 3, GB);

        cluster.join(5, "c", 1_000 * GB);
        cluster.runUntilQuiet();

        assertThat(cluster.replicas()).isEqualTo(Map.of(1, 10, 2, 10, 3, 10, 4, 10, 5, 20));
        assertThat(cluster.copies()).hasSize(20);
        assertThat(cluster.status.unmet()).singleElement().asString().contains("broker 5 keeps 20", "rack");
    }

    @Test
    void aDeadBrokersOnlyReplicaDoesNotHoldBackTheOthersOnceItIsDecommissioned() {
        cluster.join(1, 2);
        cluster.create("orders", 20, 1, 1_000);
        cluster.set(DrainedBrokers.SETTING, 2);
        cluster.stop(cluster.brokers.get(2));

        cluster.join(3).runUntilQuiet();

        assertThat(cluster.replicas()).isEqualTo(Map.of(1, 5, 2, 10, 3, 5));
    }

    @Test
    void aMoveThatWaitsForAnotherReplicaNamesIt() {
        threeThenFour();
        cluster.runUntil(() -> !cluster.begun.isEmpty());

        cluster.stop(cluster.brokers.get(1));

        assertThat(cluster.round().moves())
                .filteredOn(move -> !move.from().equals("1"))
                .isNotEmpty()
                .allMatch(move -> move.reason().equals("it waits until the replicas [1] are in sync"));
    }

    @ParameterizedTest
    @CsvSource({
        "drain, /disk0, BROKER:PATH",
        "drain, 7:/disk0, no broker 7",
        "drain, 1:/other, 'log directories of broker 1: /disk0'",
        "unpin, nothing, no topic or partition 'nothing'",
        "unpin, orders:40, no topic or partition 'orders:40'",
        "dance, now, no such order"
    })
    void aWrongOrderIsRefusedWithItsCause(String order, String argument, String cause) {
        threeThenFour();
        cluster.round();

        assertThat(cluster.alter(BalanceRun.PLACE, order, argument).message()).contains(cause);
    }

    @Test
    void newPartitionsPreferEmptyBrokersAndAvoidFullAndCordonedOnes() {
        cluster.join(1, 2, 3).set(BalanceMode.SETTING, "off");
        cluster.create("old", 30, 1, 1_000);
        cluster.join(4).step();
        IntStream.range(0, 10).forEach(number -> cluster.create("new" + number, 1, 1, 1_000));
        assertThat(cluster.replicas().values()).containsOnly(10);

        cluster.alter(new ConfigResource(ConfigResource.Type.BROKER, "1"), Cordon.SETTING, "/disk0");
        cluster.brokers.get(2).disks.get(0).otherBytes = 90_000 * GB;
        cluster.round();
        cluster.create("two", 10, 2, 1_000);
        cluster.create("three", 10, 3, 1_000);
        cluster.create("four", 10, 4, 1_000);
        placeByHand("forced", 1, List.of(1));

        assertThat(cluster.replicas()).isEqualTo(Map.of(1, 10, 2, 20, 3, 30, 4, 30));
    }

    @Test
    void aDecommissionIsThrottledAndARepairIsNot() {
        cluster.join(1, 2, 3, 4).set(BalanceMode.SETTING, "off");
        cluster.create("orders", 8, 2, 50 * GB);
        cluster.set(DrainedBrokers.SETTING, 4);
        cluster.step();
        assertThat(movers()).containsExactly(Mover.DECOMMISSION);
        cluster.runUntilQuiet();

        cluster.stop(cluster.brokers.get(3));
        cluster.runUntil(() -> !movers().isEmpty());

        assertThat(movers()).containsExactly(Mover.HEALING);
    }

    @Test
    void aDecommissionBecomesARepairWhenItsBrokerIsLost() {
        beginSlowDecommission();

        cluster.stop(cluster.brokers.get(4));
        cluster.runUntil(() -> !movers().contains(Mover.DECOMMISSION));

        assertThat(movers()).containsExactly(Mover.HEALING);
    }

    @Test
    void aDecommissionChoosesAnotherTargetLongBeforeTheFirstCountsAsLost() {
        beginSlowDecommission();
        long stoppedMs = cluster.nowMs;
        int target = targets().iterator().next();

        cluster.stop(cluster.brokers.get(target));
        cluster.runUntil(() -> !targets().contains(target) && !targets().isEmpty());

        assertThat(cluster.nowMs - stoppedMs).isLessThan(120_000);
    }

    private void beginSlowDecommission() {
        cluster.join(1, 2, 3, 4).set(BalanceMode.SETTING, "off");
        cluster.create("orders", 8, 2, 5_000 * GB);
        cluster.set(DrainedBrokers.SETTING, 4);
        cluster.step();
    }

    private Set<Integer> targets() {
        return cluster.sizes.keySet().stream()
                .flatMap(id -> cluster.partition(id).addingReplicas().stream())
                .collect(Collectors.toSet());
    }

    private BalanceOrders ordersToMove(int partition) {
        Uuid id = cluster.image.topics().topic("orders").orElseThrow().id();
        Move move = new Move(Goal.REPLICAS, id, "orders", partition, 1, 4, "/disk0", "/disk0", 0, "");
        return new BalanceOrders(
                cluster.image, List.of(), List.of(move), List.of(), BalanceRun.of(cluster.image), true);
    }

    private Set<Mover> movers() {
        return cluster.sizes.keySet().stream()
                .flatMap(id -> cluster.partition(id).mover().stream())
                .collect(Collectors.toSet());
    }

    private void threeThenFour() {
        cluster.join(1, 2, 3);
        cluster.create("orders", 40, 3, 30 * GB);
        cluster.join(4);
    }

    private void placeByHand(String topic, int partitions, List<Integer> brokers) {
        Map<Integer, List<Integer>> assignments =
                IntStream.range(0, partitions).boxed().collect(Collectors.toMap(number -> number, number -> brokers));
        cluster.create(new NewTopic(topic, -1, -1, assignments, Map.of()), () -> 1_000);
    }
}
