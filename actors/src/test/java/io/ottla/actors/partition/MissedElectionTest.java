package io.ottla.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.partition.state.FetchFrom;
import io.ottla.storage.Fixture;
import io.ottla.storage.config.CleanupPolicy;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.epoch.EpochEndOffset;
import io.ottla.storage.simulated.InMemoryDisk;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A follower returns after an unclean election, with a log that has deleted, compacted or committed more than its leader ever had. */
class MissedElectionTest {
    private static final List<Integer> BOTH = List.of(1, 2);
    private static final List<Integer> ONLY_LEADER = List.of(2);
    private static final int END = 15;

    private ScriptedReplica replica = new ScriptedReplica(new InMemoryDisk(), LogConfig.DEFAULT);

    @ParameterizedTest(name = "the leader starts at {0}")
    @CsvSource({"0", "4", "15"})
    void anEmptiedLogJoinsOnlyWithItsLeadersStart(long leaderStart) {
        copyAndDeleteBelow(END);
        returnAfterUncleanElection();
        assertThat(replica.fetches).isNotEmpty().noneMatch(FetchFrom::hasRoom);

        answer(MemoryRecords.EMPTY, END, leaderStart);

        assertThat(replica.fetches).last().isEqualTo(new FetchFrom(leaderStart, -1, leaderStart, true));
    }

    @Test
    void soDoesOneThatIsBeyondItsLeadersEnd() {
        copyAndDeleteBelow(END);
        returnAfterUncleanElection();

        replica.tell(new Partition.FromLeader(replica, Errors.OFFSET_OUT_OF_RANGE, null, MemoryRecords.EMPTY, 9, 0));
        replica.pass(ScriptedReplica.JOB_MS);
        assertThat(replica.fetches).noneMatch(FetchFrom::hasRoom);
        answer(MemoryRecords.EMPTY, 9, 0);

        assertThat(replica.fetches).last().isEqualTo(new FetchFrom(0, -1, 0, true));
    }

    @Test
    void soDoesOneThatItsCutEmpties() {
        copyAndDeleteBelow(12);
        returnAfterUncleanElection();

        divergeAt(9);
        assertThat(replica.fetches).last().returns(false, FetchFrom::hasRoom);
        answer(MemoryRecords.EMPTY, 9, 0);

        assertThat(replica.fetches).last().isEqualTo(new FetchFrom(0, -1, 0, true));
    }

    @ParameterizedTest(name = "unclean epoch {0}, in sync: {1}")
    @CsvSource({"0, false", "2, true"})
    void anEmptiedLogThatMissedNoUncleanElectionKeepsItsStart(int uncleanEpoch, boolean isInSync) {
        copyAndDeleteBelow(END);
        replica.tell(
                new Partition.Follow(Images.ledUncleanlyByNodeTwo(3, uncleanEpoch, isInSync ? BOTH : ONLY_LEADER)));

        answer(MemoryRecords.EMPTY, END, 0);

        assertThat(replica.fetches).containsExactly(new FetchFrom(END, -1, END, true));
    }

    @Test
    void aCutToTheLeadersStartLeavesNoTransactionOpen() {
        replica.tell(new Partition.Follow(Images.of(2, 1, 1, BOTH, BOTH)));
        answer(
                MemoryRecords.withTransactionalRecords(
                        0, Compression.NONE, 7, (short) 0, 0, 1, new SimpleRecord(new byte[1])),
                1,
                0);
        for (int offset = 1; offset < END; offset++) {
            answer(batchAt(offset), offset + 1, 0);
        }
        returnAfterUncleanElection();

        divergeAt(6);
        answer(MemoryRecords.EMPTY, 6, 6);

        replica.tell(new Partition.Lead(Images.of(1, 3, 3, List.of(1), List.of(1))));
        replica.tell(Partition.Append.ofCoordinator(Fixture.batch("later"), (short) 1, 3, answer -> {}));
        assertThat(replica.handle().view().log().lastStableOffset()).isEqualTo(7);
    }

    @ParameterizedTest(name = "{0}, cut at {1}")
    @CsvSource({"COMPACT, 13, 0", "COMPACT, 14, 14", "DELETE, 13, 13"})
    void aCompactedLogIsCopiedAgainIfItsCutReachesASealedSegment(CleanupPolicy policy, long cut, long goesOnAt) {
        replica = withOneBatchInEachSegment(policy);
        copyAndDeleteBelow(0);
        returnAfterUncleanElection();

        divergeAt(cut);

        assertThat(replica.fetches).last().returns(goesOnAt, FetchFrom::offset);
    }

    @Test
    void aCompactedLogThatIsInSyncLosesOnlyItsTail() {
        replica = withOneBatchInEachSegment(CleanupPolicy.COMPACT);
        copyAndDeleteBelow(0);
        replica.tell(new Partition.Follow(Images.ledUncleanlyByNodeTwo(2, 2, BOTH)));

        divergeAt(13);

        assertThat(replica.fetches).last().returns(13L, FetchFrom::offset);
    }

    private static ScriptedReplica withOneBatchInEachSegment(CleanupPolicy policy) {
        return new ScriptedReplica(
                new InMemoryDisk(),
                LogConfig.builder()
                        .cleanupPolicy(Set.of(policy))
                        .segmentBytes(100)
                        .build());
    }

    private void copyAndDeleteBelow(long start) {
        replica.tell(new Partition.Follow(Images.of(2, 1, 1, BOTH, BOTH)));
        for (int offset = 0; offset < END; offset++) {
            answer(batchAt(offset), offset + 1, 0);
        }
        answer(MemoryRecords.EMPTY, END, start);
    }

    private void returnAfterUncleanElection() {
        replica.tell(new Partition.Follow(Images.ledUncleanlyByNodeTwo(2, 2, ONLY_LEADER)));
    }

    private void divergeAt(long offset) {
        replica.tell(new Partition.FromLeader(
                replica, Errors.NONE, new EpochEndOffset(1, offset), MemoryRecords.EMPTY, offset, 0));
        replica.pass(2 * ScriptedReplica.JOB_MS);
    }

    private void answer(MemoryRecords records, long highWatermark, long leaderStart) {
        replica.tell(new Partition.FromLeader(replica, Errors.NONE, null, records, highWatermark, leaderStart));
        replica.pass(ScriptedReplica.JOB_MS);
    }

    private static MemoryRecords batchAt(long offset) {
        return MemoryRecords.withRecords(
                offset, Compression.NONE, 1, new SimpleRecord(Fixture.NOW, new byte[1], new byte[1]));
    }
}
