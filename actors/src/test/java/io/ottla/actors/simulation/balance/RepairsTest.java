package io.ottla.actors.simulation.balance;

import static io.ottla.actors.simulation.balance.BalancedCluster.GB;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.state.balance.BalanceSettings;
import io.ottla.actors.controller.state.balance.DecommissionCheck;
import io.ottla.actors.controller.state.balance.KnownVotes;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.DrainedBrokers;
import io.ottla.actors.metadata.Mover;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.balance.BalanceMode;
import io.ottla.balance.BalanceStatus.Decommission;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Healing and decommissions on disks of finite size (safety rules R6, R13, Q9). */
class RepairsTest {
    private final BalancedCluster cluster = new BalancedCluster();

    @ParameterizedTest
    @ValueSource(strings = {"auto", "plan", "off"})
    void healingStopsAtTheUpperMarkAndSaysWhatDoesNotFit(String mode) {
        threeDisks();
        cluster.set(BalanceMode.SETTING, mode);
        cluster.create("orders", 12, 2, 8_600_000_000L);

        cluster.stop(cluster.brokers.get(3));
        cluster.run(700);

        assertThat(percents(1, 2)).allMatch(percent -> percent > 77 && percent <= 80);
        assertThat(cluster.round().unmet())
                .singleElement()
                .asString()
                .contains(
                        "repair",
                        "no disk has room for orders-",
                        "and 3 more",
                        "raise ottla.balance.disk.high.percent");

        cluster.set(BalanceSettings.HIGH_PERCENT, 90);
        cluster.run(60);
        assertThat(percents(1, 2)).allMatch(percent -> percent > 85 && percent <= 90);
    }

    @Test
    void theLastOfThreeCopiesAndTheServicesTopicsMayPassTheMarkButLeaveATenth() {
        IntStream.rangeClosed(1, 3).forEach(id -> cluster.join(id, null, 40 * GB));
        cluster.create("orders", 3, 3, GB);
        cluster.create("_schemas", 1, 3, GB);
        cluster.stop(cluster.brokers.get(3));
        IntStream.rangeClosed(4, 5)
                .forEach(id -> cluster.join(id, null, 40 * GB).disks.get(0).otherBytes = 34 * GB);

        cluster.run(700);
        assertThat(cluster.brokers.get(4).replicas.keySet())
                .singleElement()
                .asString()
                .contains("_schemas");
        assertThat(percents(5)).containsExactly(85.0);

        cluster.stop(cluster.brokers.get(2));
        cluster.run(700);
        assertThat(percents(4, 5)).containsOnly(90.0);
    }

    @Test
    void aRepairIsDroppedWhenItsNodeIsBack() {
        cluster.join(1, 2, 3);
        cluster.create("orders", 3, 2, 500 * GB);
        Map<Integer, Integer> before = cluster.replicas();
        cluster.stop(cluster.brokers.get(3));
        cluster.runUntil(this::isMoving);

        cluster.changeController();
        cluster.run(60);
        assertThat(isMoving()).as("a new controller has yet to miss the node").isTrue();
        cluster.start(cluster.brokers.get(3));
        cluster.run(2);

        assertThat(isMoving()).isFalse();
        assertThat(cluster.replicas()).isEqualTo(before);
    }

    @Test
    void aRepairIsTakenBackWhenOtherFilesFillItsTarget() {
        threeDisks();
        cluster.create(new Controller.NewTopic("orders", -1, -1, Map.of(0, List.of(1, 3)), Map.of()), () -> 50 * GB);
        cluster.stop(cluster.brokers.get(3));
        cluster.runUntil(this::isMoving);

        cluster.brokers.get(2).disks.get(0).otherBytes = 70 * GB;
        cluster.run(30);

        assertThat(isMoving()).isFalse();
        assertThat(percents(2)).containsExactly(70.0);
    }

    @Test
    void replicasThatAFullDiskKeepsOutOfSyncMoveToANewBroker() {
        fillTheThirdDisk();

        cluster.join(4);
        cluster.runUntilQuiet();

        assertThat(cluster.sizes.keySet())
                .allMatch(id -> cluster.partition(id).isr().size() == 3);
        assertThat(percents(3).get(0)).isLessThanOrEqualTo(80);
    }

    @Test
    void aDecommissionBesideAFullDiskIsStuckAndNamesItsBroker() {
        cluster.set(BalanceMode.SETTING, "plan");
        fillTheThirdDisk();
        cluster.join(4);

        cluster.set(DrainedBrokers.SETTING, 2);
        cluster.run(120);

        Decommission decommission = cluster.round().decommissions().get(0);
        assertThat(decommission.state()).isEqualTo(Decommission.STUCK);
        assertThat(decommission.message()).contains("brokers [3] do not catch up with orders-0");
    }

    @Test
    void theLastBrokerOfTheThirdRackIsALoss() {
        List<String> racks = List.of("a", "b", "c", "c");
        IntStream.range(0, 4).forEach(index -> cluster.join(index + 1, racks.get(index), 100 * GB));

        assertThat(new DecommissionCheck(cluster.image, KnownVotes.NONE, 2).losses())
                .singleElement()
                .asString()
                .contains("The rack b loses its last broker");
        assertThat(new DecommissionCheck(cluster.image, KnownVotes.NONE, 3).losses())
                .isEmpty();
    }

    @Test
    void aReplicaThatAnOperatorAddsBecomesARepairWhenAnotherIsLost() {
        cluster.join(1, 2, 3, 4);
        cluster.create(new Controller.NewTopic("orders", -1, -1, Map.of(0, List.of(1, 2)), Map.of()), () -> 5_000 * GB);
        TopicIdPartition id = cluster.sizes.keySet().iterator().next();
        cluster.reassign(id, List.of(1, 2, 3));

        cluster.stop(cluster.brokers.get(2));
        cluster.run(700);

        assertThat(cluster.partition(id).isMovedBy(Mover.HEALING)).isTrue();
        assertThat(cluster.partition(id).addingReplicas()).containsExactly(3);
    }

    private void fillTheThirdDisk() {
        cluster.join(1, 2);
        DiskBroker third = cluster.join(3, null, 100 * GB);
        cluster.create("orders", 6, 3, 10 * GB);
        cluster.stop(third);
        third.disks.get(0).otherBytes = 40 * GB;
        cluster.start(third);
    }

    @Test
    void repairsSpreadBytesAsWellAsCounts() {
        cluster.join(1);
        IntStream.range(0, 24).forEach(topic -> cluster.create("t" + (10 + topic), 1, 1, topic % 3 == 0 ? GB : 0));
        cluster.set(BalanceMode.SETTING, "off");
        cluster.join(2, 3, 4);

        assertThat(decommission("1").error()).isEqualTo(Errors.NONE);
        cluster.runUntilQuiet();

        assertThat(List.of(2, 3, 4)).allSatisfy(id -> {
            assertThat(cluster.replicas().get(id)).isBetween(7, 9);
            assertThat(cluster.brokers.get(id).disks.get(0).usedBytes()).isBetween(2 * GB, 3 * GB);
        });
    }

    @Test
    void repairsSpreadTheBusyPartitionsOfEqualSize() {
        cluster.join(1);
        IntStream.range(0, 24)
                .forEach(
                        topic -> cluster.create((topic % 3 == 0 ? "t%d-busy" : "t%d").formatted(10 + topic), 1, 1, GB));
        cluster.set(BalanceMode.SETTING, "off");
        cluster.join(2, 3, 4);
        cluster.brokers
                .values()
                .forEach(broker -> broker.rate = partition -> partition.topic().endsWith("busy") ? 10_000_000 : 0);

        decommission("1");
        cluster.runUntilQuiet();

        assertThat(List.of(2, 3, 4))
                .allSatisfy(id -> assertThat(cluster.brokers.get(id).replicas.keySet())
                        .filteredOn(partition -> partition.topic().endsWith("busy"))
                        .hasSizeBetween(2, 3));
    }

    @ParameterizedTest
    @CsvSource({"0, empty", "100000000, stuck"})
    void aCopyNeedsRoomForWhatIsWrittenMeanwhile(long rate, String state) {
        IntStream.rangeClosed(1, 2).forEach(id -> cluster.join(id, null, 100 * GB).rate = partition -> rate);
        cluster.create(new Controller.NewTopic("orders", -1, -1, Map.of(0, List.of(2)), Map.of()), () -> 10 * GB);
        cluster.brokers.get(1).disks.get(0).otherBytes = 67 * GB;

        decommission("2");
        cluster.runUntilQuiet();

        assertThat(state().state()).isEqualTo(state);
    }

    @Test
    void aDecommissionWhoseLastCopyIsDownIsStuckAndNamesTheChoices() {
        threeDisks();
        cluster.create(new Controller.NewTopic("single", -1, -1, Map.of(0, List.of(2)), Map.of()), () -> 50 * GB);
        decommission("2");
        cluster.stop(cluster.brokers.get(2));
        cluster.run(120);

        assertThat(state().state()).isEqualTo(Decommission.STUCK);
        assertThat(state().message()).contains("no leader to copy single-0", "start the nodes", "delete the topic");
    }

    @Test
    void aDecommissionThatDoesNotFitIsStuckAndNamesTheWayOut() {
        threeDisks();
        cluster.create("orders", 12, 2, 8_600_000_000L);

        decommission("3");
        cluster.run(2);
        assertThat(state().state()).isEqualTo(Decommission.MOVING);
        cluster.run(60);

        assertThat(state().state()).isEqualTo(Decommission.STUCK);
        assertThat(state().replicas()).isEqualTo(6);
        assertThat(state().message()).contains("no disk has room for orders-", "add a broker");
        cluster.join(4, null, 100 * GB);
        cluster.run(60);
        assertThat(state().state()).isEqualTo(Decommission.EMPTY);
    }

    @Test
    void aWrongDigitCostsNoMajority() {
        threeDisks();
        cluster.run(5);
        cluster.stop(cluster.brokers.get(2));

        assertThat(decommission("3").message()).contains("would lose its majority", "[2] are down");
        assertThat(decommission("1,2,3").message()).contains("no other broker stays");
        assertThat(DrainedBrokers.of(cluster.image)).isEmpty();
        assertThat(decommission("2").error()).isEqualTo(Errors.NONE);
    }

    @Test
    void aDeadNodesLastCopyIsNotGivenUp() {
        threeDisks();
        cluster.create(new Controller.NewTopic("single", -1, -1, Map.of(0, List.of(2)), Map.of()), () -> GB);
        cluster.stop(cluster.brokers.get(2));

        assertThat(decommission("2").message())
                .contains("last complete copy of single-0", "start the node", "deleting the topic");
    }

    @Test
    void theCopiesAndVotesThatAreGivenUpAreToldBeforeAndAfter() {
        threeDisks();
        cluster.create("orders", 4, 3, GB);
        cluster.create("pairs", 4, 2, GB);
        cluster.run(5);

        assertThat(new DecommissionCheck(cluster.image, cluster.votes.known(), 3).losses())
                .containsExactly(
                        "4 partitions keep only 2 copies, fewer than the topic asks for.",
                        "The metadata journal keeps 1 of its 3 voters, so the cluster stands still while that node is down.");
        decommission("3");
        cluster.run(20);
        assertThat(state().message()).contains("fewer replicas than their topics ask for: 4", "--undo");
    }

    private void threeDisks() {
        IntStream.rangeClosed(1, 3).forEach(id -> cluster.join(id, null, 100 * GB));
    }

    private Controller.ConfigResult decommission(String ids) {
        return cluster.alter(new ConfigResource(ConfigResource.Type.BROKER, ""), DrainedBrokers.SETTING, ids);
    }

    private Decommission state() {
        return cluster.status.decommissions().get(0);
    }

    private boolean isMoving() {
        return cluster.sizes.keySet().stream().map(cluster::partition).anyMatch(PartitionImage::isReassigning);
    }

    private List<Double> percents(int... brokers) {
        return IntStream.of(brokers)
                .mapToObj(id -> cluster.brokers.get(id).disks.get(0).percent())
                .toList();
    }
}
