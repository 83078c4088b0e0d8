package io.ottla.actors.simulation.balance;

import static io.ottla.actors.simulation.balance.BalancedCluster.GB;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.config.Cordon;
import io.ottla.actors.controller.Controller.NewTopic;
import io.ottla.actors.controller.state.balance.BalanceRun;
import io.ottla.balance.BalanceMode;
import io.ottla.balance.BalanceOrder;
import java.util.List;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The relief of full disks, and drains. */
class BalancerDisksTest {
    private final BalancedCluster cluster = new BalancedCluster();

    @Test
    void aFullDiskIsRelievedWithinItsBrokerFirstAndByOneReplicaThatSuffices() {
        DiskBroker broker = cluster.join(1, null, 100 * GB, 100 * GB);
        PrimitiveIterator.OfLong sizes =
                LongStream.of(40, 1, 25, 1, 15, 1, 2, 1).map(size -> size * GB).iterator();
        cluster.create(new NewTopic("orders", 8, 1, Map.of(), Map.of()), sizes::nextLong);
        assertThat(broker.disks.get(0).percent()).isEqualTo(82);

        cluster.runUntilQuiet();

        assertThat(broker.disks).extracting(DiskBroker.Disk::percent).containsExactly(67.0, 19.0);
        assertThat(cluster.begun).isEmpty();
    }

    @Test
    void aFullDiskIsRelievedWhileAnotherBrokerIsDown() {
        DiskBroker full = cluster.join(1, null, 100 * GB);
        cluster.join(2, null, 100 * GB);
        cluster.join(3, null, 100 * GB);
        cluster.create("orders", 30, 1, 4 * GB);
        cluster.stop(cluster.brokers.get(3));

        full.disks.get(0).otherBytes = 45 * GB;
        cluster.runUntilQuiet();

        assertThat(full.disks.get(0).percent()).isEqualTo(69);
        assertThat(cluster.copies()).hasSize(4);
    }

    @Test
    void noMoveFillsItsTargetAndThePlanSaysSo() {
        cluster.join(1, 2, 3);
        cluster.create("orders", 40, 3, 10 * GB);

        DiskBroker small = cluster.join(4, null, 100 * GB);
        cluster.runUntilQuiet();

        assertThat(small.disks.get(0).percent()).isEqualTo(70);
        assertThat(cluster.status.unmet().get(0).message()).contains("broker 4 gets 7", "70 %");
    }

    @Test
    void aDrainEmptiesAndCordonsTheDirectoryAndMovesNothingElse() {
        DiskBroker broker = cluster.join(1, null, 100 * GB, 100 * GB);
        cluster.create("orders", 10, 1, 10 * GB);
        cluster.join(2).set(BalanceMode.SETTING, "plan");
        cluster.round();

        cluster.order(BalanceOrder.DRAIN, "1:/disk0/");
        cluster.runUntil(() -> cluster.round().draining().isEmpty());

        assertThat(broker.disks).extracting(DiskBroker.Disk::percent).containsExactly(0.0, 70.0);
        assertThat(cluster.replicas()).containsEntry(2, 3);
        assertThat(Cordon.dynamic(cluster.image, 1)).contains(new Cordon(List.of("/disk0")));
    }

    @ParameterizedTest
    @CsvSource({"true, has failed or is absent", "false, their logs have failed"})
    void aDrainThatCannotReadItsReplicasSaysSo(boolean wholeDisk, String cause) {
        DiskBroker broker = cluster.join(1, null, 100 * GB, 100 * GB);
        cluster.create("orders", 1, 1, GB);
        cluster.round();
        broker.disks.get(0).failed = wholeDisk;
        broker.replicas.values().forEach(replica -> replica.offline = true);

        cluster.order(BalanceOrder.DRAIN, "1:/disk0");

        assertThat(cluster.round().moves()).isEmpty();
        assertThat(cluster.status.unmet()).singleElement().asString().contains("drain", cause);
    }

    @Test
    void aDrainWaitsForAReplicaThatAnOperatorMovesIntoTheDirectory() {
        DiskBroker broker = cluster.join(1, null, 100 * GB, 100 * GB);
        cluster.create("orders", 1, 1, 10 * GB);
        broker.replicas.values().forEach(replica -> replica.movingTo = broker.disks.get(1));
        cluster.round();

        cluster.order(BalanceOrder.DRAIN, "1:/disk1");
        cluster.runUntil(() -> cluster.round().draining().isEmpty());
        cluster.run(30);

        assertThat(broker.disks).extracting(DiskBroker.Disk::percent).containsExactly(10.0, 0.0);
    }

    @Test
    void aNewControllerShowsAndCancelsMovesWithinABrokerAndTheCordonCanBeLifted() {
        DiskBroker broker = cluster.join(1, null, 100 * GB, 100 * GB);
        cluster.create("orders", 1, 1, 50 * GB);
        cluster.set(BalanceMode.SETTING, "plan");
        cluster.round();
        cluster.order(BalanceOrder.DRAIN, "1:/disk0");
        cluster.run(5);

        cluster.changeController();
        assertThat(cluster.round().runningMoves()).isEqualTo(1);
        cluster.order(BalanceOrder.CANCEL, "");
        cluster.order(BalanceOrder.UNCORDON, "1:/disk0");
        cluster.runUntilQuiet();

        assertThat(broker.disks).extracting(DiskBroker.Disk::percent).containsExactly(50.0, 0.0);
        assertThat(Cordon.dynamic(cluster.image, 1)).isEmpty();
    }

    @Test
    void theDirectoryWithTheJournalIsNotDrained() {
        cluster.join(1, null, GB, GB).disks.get(0).holdsJournal = true;
        cluster.round();

        assertThat(cluster.alter(BalanceRun.PLACE, BalanceOrder.DRAIN.label(), "1:/disk0")
                        .message())
                .contains("quorum", "--data");
    }
}
