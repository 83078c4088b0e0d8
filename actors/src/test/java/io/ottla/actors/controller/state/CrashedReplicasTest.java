package io.ottla.actors.controller.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.LogHistory;
import io.ottla.actors.controller.LogsReported;
import io.ottla.actors.controller.StallReport;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.upkeep.UpkeepSettings;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.storage.EpochStart;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who leads when no replica is known to be complete (safety rule M13). The last known leader is node 3. */
class CrashedReplicasTest {
    private static final int NOBODY = PartitionImage.NO_LEADER;
    private static final long MINUTE_MS = 60_000;

    private ControllerDecisions decisions = controller(false);
    private MetadataImage image =
            Clusters.with(Clusters.atLevel(Clusters.of(3), 4), "orders", 3, List.of(List.of(1, 2, 3)));
    private long nowMs = 5 * MINUTE_MS;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void aLongerCopyOfTheLastLeadersLogWinsAtEveryLevel(int level) {
        image = Clusters.atLevel(image, level);
        restart(1, 2, 3);
        report(3, log(1_200, 0, 0));
        report(1, log(3_000, 0, 0));
        assertThat(leader()).isEqualTo(NOBODY);
        int epoch = partition().leaderEpoch();

        report(2, log(2_990, 0, 0));

        assertThat(partition().isr()).containsExactly(1);
        assertThat(partition().leaderEpoch()).isGreaterThan(epoch);
    }

    @Test
    void aLogWhoseRecordsAreAllDeletedContinuesAShorterOne() {
        restart(1, 2, 3);
        report(1, log(9, 0, 9));
        report(2, log(9));
        report(3, log(3, 0, 0));

        assertThat(leader()).isIn(1, 2);
    }

    @ParameterizedTest(name = "it has taken records after that election: {0}")
    @ValueSource(booleans = {true, false})
    void afterAnUncleanElectionAnEmptiedLogWinsOnlyIfItIsRecent(boolean isRecent) {
        restart(1, 2, 3);
        IntStream.of(1, 2, 3).forEach(id -> report(id, log(1, 0, 0)));
        int unclean = partition().uncleanEpoch();
        restart(1, 2, 3);

        report(1, log(15, isRecent ? unclean : unclean - 1, 15));
        report(2, log(1, 0, 0));
        report(3, log(5, 0, 0, unclean, 1));

        assertThat(leader()).isEqualTo(isRecent ? 1 : 3);
    }

    @ParameterizedTest(name = "the longer log ends in epoch {0}")
    @ValueSource(ints = {1, 2})
    void aLongerLogBeatsAnEmptiedOneOnlyIfItHasReachedItsEpoch(int epoch) {
        restart(1, 2, 3);

        report(1, log(12, epoch, 0));
        report(2, log(5, 2, 5));
        report(3, log(5, 2, 5));

        assertThat(leader()).isEqualTo(epoch == 2 ? 1 : 3);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 8, 9})
    void amongEqualLogsTheOneWithTheLatestDeletionLeads(int start) {
        restart(1, 2, 3);

        report(1, log(9, 0, start));
        report(2, log(9, 0, start - 1));
        report(3, log(9, 0, 0));

        assertThat(leader()).isEqualTo(1);
    }

    @Test
    void aDeletionDoesNotMakeAShorterOrADifferentLogWin() {
        restart(1, 2, 3);

        report(1, log(9, 0, 4, 7, 6));
        report(2, log(8, 0, 8));
        report(3, log(9, 0, 0));

        assertThat(leader()).isEqualTo(3);
    }

    @ParameterizedTest(name = "the purged log that has led since ends at {0}")
    @CsvSource({"10, 3", "9, 1"})
    void aDeposedLeadersTailDoesNotUndoAPurge(int end, int elected) {
        restart(1, 2, 3);

        report(1, log(13, 0, 0));
        report(2, end == 10 ? log(10, 0, 6, 1, 10) : log(end, 0, 6));
        report(3, log(10, 0, 6));

        assertThat(leader()).isEqualTo(elected);
    }

    @Test
    void aTailThatIsKnownToBeCommittedIsNoDeposedLeaders() {
        restart(1, 2, 3);

        report(1, LogHistory.of(log(13, 0, 0).epochs(), 0, 13, 13));
        report(2, log(10, 0, 6, 1, 10));
        report(3, log(10, 0, 6));

        assertThat(leader()).isEqualTo(1);
    }

    @ParameterizedTest(name = "the others have committed up to {0}")
    @CsvSource({"25, 2", "5, 3"})
    void anOldCopyOfTheLastLeadersDiskLosesToRecordsThatWereCommittedSince(int watermark, int elected) {
        restart(1, 2, 3);
        LogHistory current = LogHistory.of(log(25, 0, 0, 1, 5).epochs(), 0, 25, watermark);

        report(1, current);
        report(2, current);
        report(3, log(8, 0, 0));

        assertThat(leader()).isEqualTo(elected);
    }

    @Test
    void whatWasCommittedBeforeAnUncleanElectionDoesNotDisproveItsLeader() {
        restart(1, 2, 3);
        IntStream.of(1, 2, 3).forEach(id -> report(id, log(1, 0, 0)));
        assertThat(partition().uncleanEpoch()).isGreaterThan(1);
        restart(1, 2, 3);

        report(1, LogHistory.of(log(25, 0, 0, 1, 5).epochs(), 0, 25, 25));
        report(2, log(8, 0, 0));
        report(3, log(8, 0, 0));

        assertThat(leader()).isEqualTo(3);
    }

    @ParameterizedTest(name = "the whole log has {0} records; by hand: {1}")
    @CsvSource({"1000, true, 3", "41, true, 3", "40, true, 2", "0, true, 2", "1000, false, 3"})
    void anUnfinishedCopyOfACompactedLogLosesToAWholeOneThatReachesItsGaps(int records, boolean byHand, int elected) {
        if (byHand) {
            fence(2, 3, 1);
            restart(2, 3);
        } else {
            restart(1, 2, 3);
            report(1, log(0));
        }
        report(2, new LogHistory(List.of(new EpochStart(0, 0)), 0, 0, 3_000, 3_000, Optional.of(40L)));
        report(3, log(records, 0, 0));

        if (byHand) {
            electUncleanly();
        }

        assertThat(leader()).isEqualTo(elected);
    }

    @Test
    void theLastLeaderBeatsAnOldLogEvenIfItHasLostTheEndOfItsCopy() {
        restart(1, 2, 3);

        report(1, log(100, 0, 0));
        report(2, log(100, 0, 0));
        report(3, new LogHistory(List.of(new EpochStart(0, 0)), 0, 0, 3_000, 3_000, Optional.of(40L)));

        assertThat(leader()).isEqualTo(3);
    }

    @Test
    void aLongerLogThatMayLackItsStartDoesNotPassForAnEmptiedOne() {
        restart(1, 2, 3);

        report(1, LogHistory.of(List.of(), 0, 900, 0));
        report(2, log(100, 0, 0));
        report(3, log(100, 0, 0));

        assertThat(leader()).isEqualTo(3);
    }

    @Test
    void theLastLeaderBeatsALongerLogOfALaterEpochThatLacksItsRecords() {
        restart(1, 2, 3);
        report(1, log(900, 0, 0, 7, 50));
        report(2, log(100, 0, 0));
        report(3, log(100, 0, 0));

        assertThat(leader()).isEqualTo(3);
    }

    @Test
    void amongLongerLogsThatDifferTheOneThatLeftTheIsrLastWins() {
        restart(1, 2, 3);
        report(1, log(900, 0, 0, 7, 50));
        report(2, log(100, 0, 0));
        report(3, log(40, 0, 0));

        assertThat(leader()).isEqualTo(2);
    }

    @Test
    void aWatermarkDisprovesTheLogThatLeftTheIsrLast() {
        restart(1, 2, 3);
        report(1, LogHistory.of(log(900, 0, 0, 7, 50).epochs(), 0, 900, 60));
        report(2, log(100, 0, 0));
        report(3, log(40, 0, 0));

        assertThat(leader()).isEqualTo(1);
    }

    @Test
    void waitsForTheLastLeaderWithoutEndAndThenAMinuteForTheOthers() {
        fence(1, 2, 3);
        restart(2);
        report(2, log(3_000, 0, 0));
        pass(10 * MINUTE_MS);
        report(2, log(3_000, 0, 0));
        assertThat(leader()).isEqualTo(NOBODY);

        restart(3);
        report(3, log(1_200, 0, 0));
        pass(MINUTE_MS - 1);
        report(3, log(1_200, 0, 0));
        assertThat(leader()).isEqualTo(NOBODY);

        pass(1);
        report(3, log(1_200, 0, 0));
        assertThat(leader()).isEqualTo(2);
    }

    @Test
    void anEligibleReplicaThatReturnsLateFromACrashIsWaitedFor() {
        fence(1, 2, 3);
        restart(1, 3);
        report(1, log(1_000, 0, 0));
        report(3, log(1_200, 0, 0));
        pass(10 * MINUTE_MS);
        assertThat(partition().elr()).containsExactly(2);

        restart(2);
        report(3, log(1_200, 0, 0));
        assertThat(leader()).isEqualTo(NOBODY);

        report(2, log(3_000, 0, 0));
        assertThat(leader()).isEqualTo(2);
    }

    @Test
    void aLastLeaderThatCannotOpenItsLogIsElectedOnceItCan() {
        restart(1, 2, 3);
        report(1, log(10, 0, 0));
        report(2, log(10, 0, 0));
        report(3, Optional.empty());
        assertThat(leader()).isEqualTo(NOBODY);

        report(3, log(20, 0, 0));
        assertThat(leader()).isEqualTo(3);
    }

    @Test
    void theReportOfAnEarlierProcessDoesNotCount() {
        restart(1, 2, 3);
        report(1, log(3_000, 0, 0));
        fence(1);
        restart(1);
        report(2, log(10, 0, 0));
        report(3, log(10, 0, 0));

        assertThat(leader()).isEqualTo(NOBODY);
    }

    @Test
    void besideAnOlderNodeTheLastLeaderLeadsWithoutAWait() {
        image = Clusters.atLevel(image, 3);
        restart(1, 2, 3);
        decisions = controller(false);

        decide(new Controller.Tend(nowMs, Map.of(incarnation(1), 3)));

        assertThat(leader()).isEqualTo(3);
    }

    @Test
    void anUncleanElectionTakesTheMostCompleteLogAndDoesNotWait() {
        fence(2, 1, 3);
        restart(1, 2);
        report(1, log(1_000, 0, 0));
        report(2, log(2_000, 0, 0));

        electUncleanly();

        assertThat(leader()).isEqualTo(2);
    }

    @ParameterizedTest(name = "it ends in epoch {0}")
    @ValueSource(ints = {0, 1})
    void aReplicaThatWasOfflineCountsAgainIfItHasRecordsOfALaterLeader(int epoch) {
        fence(1);
        decide(new Controller.ReplicaFailed(3, incarnation(3), topic().id(), 0));
        fence(2);
        restart(1, 3);
        report(1, log(13, 0, 0));
        report(3, epoch == 0 ? log(5, 0, 0) : log(30, 0, 0, 1, 10));

        electUncleanly();

        assertThat(leader()).isEqualTo(epoch == 0 ? 1 : 3);
    }

    @Test
    void anOperatorsElectionIsRefusedWhileAReplicaIsOpeningItsLogs() {
        fence(2, 1, 3);
        restart(2);
        report(2, log(1_000, 0, 0));
        decide(Clusters.registration(1, UUID.randomUUID(), -1));
        decide(new Controller.Tend(nowMs, Map.of(), Set.of(incarnation(1))));

        electUncleanly();
        assertThat(leader()).isEqualTo(NOBODY);

        // The operator has stopped it.
        pass(0);
        electUncleanly();
        assertThat(leader()).isEqualTo(2);
    }

    @Test
    void anOperatorsElectionWaitsForTheReportOfAStalledNode() {
        fence(2, 1, 3);
        restart(1, 2);
        report(2, log(1_000, 0, 0));
        StallReport stall = new StallReport(StallReport.Disks.SOME, List.of(), List.of());
        decide(new KnownStalls(nowMs, 7_500, Map.of(incarnation(1), stall), Set.of()));

        electUncleanly();
        assertThat(leader()).isEqualTo(NOBODY);

        report(1, log(2_000, 0, 0));
        electUncleanly();
        assertThat(leader()).isEqualTo(1);
    }

    private void electUncleanly() {
        decide(new Controller.ElectLeaders(
                Controller.Election.UNCLEAN, List.of(new Controller.PartitionName("orders", 0)), TestRefs.nobody()));
    }

    @Test
    void anUncleanElectionBySettingWaitsOnlyForTheReplicasThatAreThere() {
        decisions = controller(true);
        restart(1, 2);
        fence(3);
        report(2, log(1_000, 0, 0));
        assertThat(leader()).isEqualTo(NOBODY);

        report(1, log(2_000, 0, 0));

        assertThat(leader()).isEqualTo(1);
    }

    @Test
    void aHistoryThatRetentionHasShortenedContinuesAnOlderLogButNoNewerOne() {
        LogHistory retained = log(1_000, 5, 500);

        assertThat(retained.continues(log(150, 0, 0))).isTrue();
        assertThat(retained.continues(log(150, 0, 0, 7, 100))).isFalse();
        assertThat(retained.continues(log(600, 0, 0))).isFalse();
        assertThat(retained.continues(log(0))).isTrue();
    }

    private static ControllerDecisions controller(boolean unclean) {
        return new ControllerDecisions(
                new ControllerDefaults(
                        1, 3, 10, new PartitionRules(2, unclean), new UpkeepSettings(false, 1, MINUTE_MS)),
                new Random(1));
    }

    /** A log with this end, and pairs of an epoch and its start. It starts with its first epoch, or else at its end. */
    private static LogHistory log(long end, int... starts) {
        List<EpochStart> epochs = new ArrayList<>();
        for (int at = 0; at < starts.length; at += 2) {
            epochs.add(new EpochStart(starts[at], starts[at + 1]));
        }
        return LogHistory.of(epochs, starts.length == 0 ? end : starts[1], end, 0);
    }

    private void fence(int... ids) {
        IntStream.of(ids).forEach(id -> decide(new Controller.FenceBroker(id, incarnation(id), "killed")));
    }

    /** Each returns from a crash before the next is fenced. */
    private void restart(int... ids) {
        for (int id : ids) {
            fence(id);
            decide(Clusters.registration(id, UUID.randomUUID(), -1));
            decide(new Controller.BrokerReady(id, incarnation(id)));
        }
    }

    private void report(int id, LogHistory log) {
        report(id, Optional.of(log));
    }

    private void report(int id, Optional<LogHistory> log) {
        decide(new LogsReported(
                id,
                incarnation(id),
                List.of(new LogsReported.Log(topic().id(), 0, partition().leaderEpoch(), log))));
    }

    private void pass(long ms) {
        decide(new Controller.Tend(nowMs, Map.of()));
        nowMs += ms;
        decide(new Controller.Tend(nowMs, Map.of()));
    }

    private void decide(Controller.Command command) {
        image = MetadataReplay.replay(image, decisions.decide(image, command).events());
    }

    private UUID incarnation(int id) {
        return image.node(id).orElseThrow().incarnation();
    }

    private TopicImage topic() {
        return image.topics().topic("orders").orElseThrow();
    }

    private PartitionImage partition() {
        return topic().partition(0).orElseThrow();
    }

    private int leader() {
        return partition().leader();
    }
}
