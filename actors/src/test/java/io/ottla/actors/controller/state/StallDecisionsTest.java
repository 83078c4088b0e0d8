package io.ottla.actors.controller.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.Controller.AlterPartitions;
import io.ottla.actors.controller.Controller.IsrProposal;
import io.ottla.actors.controller.Controller.ReplicaState;
import io.ottla.actors.controller.StallReport;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.partition.ReportedLogs;
import io.ottla.actors.controller.state.partition.StallBook;
import io.ottla.actors.controller.state.upkeep.LeaderBalance;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.PartitionImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Safety rule M11. Node n leads partition n - 1, and two replicas must be in sync. */
class StallDecisionsTest {
    private static final long STALL_MS = 7_500;
    private static final StallReport ALL_DISKS = new StallReport(StallReport.Disks.ALL, List.of(), List.of());

    private PartitionRules rules = new PartitionRules(2, false, new ReportedLogs(), new StallBook());
    private MetadataImage image = cluster(3);
    private long nowMs;

    @Test
    void aStalledBrokerLeavesEveryIsrAndAnotherLeads() {
        report(Map.of(1, ALL_DISKS));

        assertThat(partition(0).leader()).isEqualTo(2);
        assertThat(List.of(partition(0), partition(1), partition(2)))
                .allSatisfy(partition -> assertThat(partition.isr()).containsExactlyInAnyOrder(2, 3));
        assertThat(partition(1).leaderEpoch()).isZero();
    }

    @Test
    void ofSeveralDirectoriesOnlyTheStalledOnesReplicasLeaveAndStayOutUntilItEnds() {
        report(Map.of(1, some(0)));
        assertThat(partition(0).isr()).containsExactly(2, 3);
        assertThat(partition(1).isr()).contains(1);

        report(Map.of(1, some()));
        catchUp();
        assertThat(partition(0).isr()).containsExactly(2, 3);

        report(Map.of());
        catchUp();
        assertThat(partition(0).isr()).contains(1);
    }

    @Test
    void nothingMovesWhereNoReplicaIsWell() {
        image = Clusters.inSync(image, "orders", 1);

        report(Map.of(1, ALL_DISKS));

        assertThat(partition(0).leader()).isEqualTo(1);
        assertThat(partition(0).isr()).containsExactly(1);
    }

    @Test
    void atTheMinimumAStalledBrokerOnlyGivesUpItsLeaderships() {
        image = Clusters.fenced(image, 3);

        report(Map.of(1, ALL_DISKS));

        assertThat(List.of(partition(0), partition(1), partition(2))).allSatisfy(partition -> {
            assertThat(partition.leader()).isEqualTo(2);
            assertThat(partition.isr()).containsExactlyInAnyOrder(1, 2);
        });
        assertNothingMoves(Map.of(1, ALL_DISKS));
    }

    @Test
    void aStalledReplicaThatHasCaughtUpRejoinsAnIsrBelowTheMinimum() {
        report(Map.of(1, ALL_DISKS));
        image = Clusters.fenced(image, 3);

        propose(List.of(2, 1));

        assertThat(partition(0).isr()).containsExactly(2, 1);
        assertNothingMoves(Map.of(1, ALL_DISKS));
    }

    @Test
    void aStalledReplicaOfAnIdlePartitionKeepsNoOtherOut() {
        report(Map.of(1, ALL_DISKS));
        image = Clusters.unfenced(Clusters.fenced(image, 3), 3);

        catchUp();

        assertThat(partition(0).isr()).containsExactlyInAnyOrder(2, 3);
    }

    /** Every set of stalled brokers and of stopped ones, under every minimum. */
    @Test
    void noStallTakesAnIsrBelowItsMinimumOrLeavesALeaderThatAWellReplicaCouldReplace() {
        List<Integer> five = List.of(1, 2, 3, 4, 5);
        for (int minimum = 1; minimum <= 5; minimum++) {
            for (int states = 0; states < 243; states++) {
                String digits = Integer.toString(243 + states, 3);
                int[] stopped = IntStream.rangeClosed(1, 5)
                        .filter(id -> digits.charAt(id) == '1')
                        .toArray();
                Map<Integer, StallReport> stalled = new HashMap<>();
                five.stream().filter(id -> digits.charAt(id) == '2').forEach(id -> stalled.put(id, ALL_DISKS));
                rules = new PartitionRules(minimum, false, new ReportedLogs(), new StallBook());
                image = Clusters.fenced(Clusters.with(Clusters.of(5), "orders", 5, List.of(five)), stopped);
                int before = partition(0).isr().size();

                report(stalled);

                boolean moves = 2 * stalled.size() <= before;
                int expected = moves && before - stalled.size() >= minimum ? before - stalled.size() : before;
                assertThat(partition(0).isr())
                        .as("minimum %d, states %s", minimum, digits)
                        .hasSize(expected);
                assertThat(moves && stalled.containsKey(partition(0).leader())).isFalse();
            }
        }
    }

    @Test
    void nothingMovesWhenMostBrokersAreStalled() {
        assertNothingMoves(Map.of(1, ALL_DISKS, 2, ALL_DISKS));
    }

    @Test
    void oneStalledDirectoryOnEachBrokerMovesWhatLiesThere() {
        report(Map.of(1, some(0), 2, some(1), 3, some(2)));

        assertThat(List.of(partition(0), partition(1), partition(2)))
                .extracting(PartitionImage::isr)
                .containsExactly(List.of(2, 3), List.of(3, 1), List.of(1, 2));
    }

    @Test
    void nothingMovesWhenAllLinksAreBroken() {
        assertNothingMoves(Map.of(1, misses(2, 3), 2, misses(1, 3), 3, misses(1, 2)));
    }

    @Test
    void oneEndOfASingleBrokenLinkGivesWayAfterAWhileAndStaysTheOneThatDoes() {
        report(Map.of(1, misses(2), 2, misses(1)));
        assertThat(rules.stalls().reasons()).isEmpty();

        keepReporting(Map.of(1, misses(2), 2, misses(1)));
        // Node 2 leads nothing now, so node 1 does not miss it.
        keepReporting(Map.of(2, misses(1)));

        assertThat(List.of(partition(0), partition(1), partition(2)))
                .extracting(partition -> partition.leader() + " "
                        + partition.isr().stream().sorted().toList())
                .containsExactly("1 [1, 3]", "3 [1, 2, 3]", "3 [1, 2, 3]");
    }

    @Test
    void theEndThatHasGivenWayDoesSoAlsoWhenANewPartitionMakesItALeader() {
        image = Clusters.with(Clusters.of(3), "orders", 3, List.of(List.of(2, 1, 3)));
        keepReporting(Map.of(1, misses(2)));

        image = Clusters.with(image, "new", 3, List.of(List.of(1, 3, 2)));
        report(Map.of(1, misses(2)));

        assertThat(rules.stalls().reasons()).containsOnlyKeys(1);
    }

    @Test
    void theEndOfABrokenLinkThatAThirdBrokerCopiesFromStays() {
        image = Clusters.with(Clusters.of(3), "orders", 2, List.of(List.of(1, 2), List.of(2, 3)));

        keepReporting(Map.of(2, misses(1)));

        assertThat(rules.stalls().reasons()).containsOnlyKeys(1);
        assertThat(partition(0).leader()).isEqualTo(2);
    }

    @Test
    void nothingMovesOverABrokenLinkThatNoThirdBrokerCanJudge() {
        image = Clusters.with(Clusters.of(3), "orders", 2, List.of(List.of(1, 2), List.of(2, 1)));

        assertNothingMoves(Map.of(1, misses(2), 2, misses(1)));
    }

    @Test
    void aBrokerThatTwoCannotReachGivesWayAndItsOwnAccusationsHarmNobody() {
        report(Map.of(1, misses(2, 3), 2, misses(1), 3, misses(1)));

        assertThat(List.of(partition(0), partition(1), partition(2)))
                .allSatisfy(partition -> assertThat(partition.isr()).containsExactlyInAnyOrder(2, 3));
    }

    @Test
    void aBrokenLinkToASickBrokerDoesNotCountAgainstAnother() {
        image = cluster(5);

        report(Map.of(1, misses(2, 3), 3, misses(4, 5)));

        assertThat(rules.stalls().reasons()).containsOnlyKeys(3);
    }

    @Test
    void aBrokerThatAloneReachesNobodyIsTheSickOne() {
        report(Map.of(1, misses(2, 3)));

        assertThat(partition(1).isr()).containsExactly(2, 3);
    }

    @Test
    void ofFiveBrokersTheSmallerSideGivesWay() {
        image = cluster(5);

        report(Map.of(1, misses(3, 4, 5), 2, misses(3, 4, 5), 3, misses(1, 2), 4, misses(1, 2), 5, misses(1, 2)));

        assertThat(rules.stalls().reasons()).containsOnlyKeys(1, 2);
        assertThat(partition(0).leader()).isEqualTo(3);
    }

    @Test
    void leadershipsReturnAfterADelayThatDoublesAndIsForgottenAfterALongCalm() {
        assertThat(List.of(stallAndReturnMs(), stallAndReturnMs(), stallAndReturnMs()))
                .containsExactly(15_000L, 30_000L, 60_000L);

        nowMs += 3_600_000;

        assertThat(stallAndReturnMs()).isEqualTo(15_000);
    }

    /** How long after a stall of some seconds node 1 leads again. */
    private long stallAndReturnMs() {
        for (int second = 0; second < 5; second++) {
            report(Map.of(1, ALL_DISKS));
        }
        long endedMs = nowMs;
        while (partition(0).leader() != 1) {
            report(Map.of());
            catchUp();
            image = MetadataReplay.replay(image, new LeaderBalance(rules).round(image));
        }
        return nowMs - endedMs;
    }

    private void assertNothingMoves(Map<Integer, StallReport> reports) {
        MetadataImage before = image;
        keepReporting(reports);
        assertThat(image).isSameAs(before);
    }

    private void keepReporting(Map<Integer, StallReport> reports) {
        for (int second = 0; second < 5; second++) {
            report(reports);
        }
    }

    private void report(Map<Integer, StallReport> reports) {
        nowMs += 1_000;
        Map<UUID, StallReport> byProcess = new HashMap<>();
        reports.forEach(
                (id, report) -> byProcess.put(image.node(id).orElseThrow().incarnation(), report));
        image = MetadataReplay.replay(
                image, new StallDecisions(rules).decide(image, new KnownStalls(nowMs, STALL_MS, byProcess)));
    }

    /** The leader of partition 0 proposes all replicas. */
    private void catchUp() {
        propose(partition(0).replicas());
    }

    private void propose(List<Integer> isr) {
        PartitionImage partition = partition(0);
        IsrProposal proposal = new IsrProposal(
                Clusters.topic(image, "orders").id(),
                0,
                partition.leaderEpoch(),
                partition.partitionEpoch(),
                isr.stream().map(id -> new ReplicaState(id, -1)).toList());
        long epoch = image.brokers().get(partition.leader()).epoch();
        AlterPartitions command = new AlterPartitions(partition.leader(), epoch, List.of(proposal), TestRefs.nobody());
        image = MetadataReplay.replay(
                image, new IsrDecisions(rules).alter(image, command).events());
    }

    private StallReport some(Integer... partitions) {
        List<StallReport.Replica> replicas = List.of(partitions).stream()
                .map(number ->
                        new StallReport.Replica(Clusters.topic(image, "orders").id(), number))
                .toList();
        return new StallReport(StallReport.Disks.SOME, replicas, List.of());
    }

    private static StallReport misses(Integer... brokers) {
        return new StallReport(StallReport.Disks.NONE, List.of(), List.of(brokers));
    }

    private static MetadataImage cluster(int brokers) {
        return Clusters.with(
                Clusters.of(brokers), "orders", 3, List.of(List.of(1, 2, 3), List.of(2, 3, 1), List.of(3, 1, 2)));
    }

    private PartitionImage partition(int number) {
        return Clusters.partition(image, "orders", number);
    }
}
