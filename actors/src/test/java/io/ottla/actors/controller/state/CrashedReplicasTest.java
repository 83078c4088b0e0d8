package io.ottla.actors.controller.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.LogHistory;
import io.ottla.storage.epoch.EpochStart;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who leads when no replica is known to be complete (safety rule M13). The last known leader is node 3. */
class CrashedReplicasTest extends CrashedReplicas {
    @Test
    void aLongerCopyOfTheLastLeadersLogWins() {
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
    void aHistoryThatRetentionHasShortenedContinuesAnOlderLogButNoNewerOne() {
        LogHistory retained = log(1_000, 5, 500);

        assertThat(retained.continues(log(150, 0, 0))).isTrue();
        assertThat(retained.continues(log(150, 0, 0, 7, 100))).isFalse();
        assertThat(retained.continues(log(600, 0, 0))).isFalse();
        assertThat(retained.continues(log(0))).isTrue();
    }
}
