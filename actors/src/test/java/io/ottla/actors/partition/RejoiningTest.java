package io.ottla.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.partition.state.FetchFrom;
import io.ottla.actors.partition.state.FollowerFetch;
import io.ottla.storage.Fixture;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.epoch.EpochEndOffset;
import io.ottla.storage.simulated.InMemoryDisk;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The waits on a follower's way back into the ISR. */
class RejoiningTest {
    private static final List<Integer> BOTH = List.of(1, 2);

    private final ScriptedReplica replica = new ScriptedReplica(new InMemoryDisk(), LogConfig.DEFAULT);

    @Test
    void aFollowerFetchesOnlyWhenAnotherThreadHasForcedItsCut() {
        replica.tell(new Partition.Lead(Images.of(1, 1, 1, BOTH, BOTH)));
        replica.tell(Partition.Append.ofCoordinator(Fixture.batch("kept"), (short) 1, 1, answer -> {}));
        replica.tell(Partition.Append.ofCoordinator(Fixture.batch("cut"), (short) 1, 1, answer -> {}));
        replica.tell(new Partition.Follow(Images.of(2, 2, 2, BOTH, BOTH)));
        replica.fetches.clear();

        replica.tell(
                new Partition.FromLeader(replica, Errors.NONE, new EpochEndOffset(1, 1), MemoryRecords.EMPTY, 0, 0));
        assertThat(replica.fetches).isEmpty();

        replica.pass(ScriptedReplica.JOB_MS);
        assertThat(replica.fetches).extracting(FetchFrom::offset).containsExactly(1L);
    }

    @ParameterizedTest(name = "the leader starts at {0}")
    @CsvSource({"2, false", "1, true"})
    void aTailThatTheLeaderCannotCompareLeavesNoTransactionOpen(long leaderStart, boolean staysOpen) {
        replica.tell(new Partition.Follow(Images.of(2, 1, 1, BOTH, BOTH)));
        MemoryRecords open = MemoryRecords.withTransactionalRecords(
                0, Compression.NONE, 7, (short) 0, 0, 1, new SimpleRecord(new byte[1]), new SimpleRecord(new byte[1]));
        replica.tell(new Partition.FromLeader(replica, Errors.NONE, null, open, 0, 0));
        replica.tell(new Partition.Follow(Images.of(2, 2, 2, BOTH, List.of(2))));

        replica.tell(new Partition.FromLeader(replica, Errors.NONE, null, MemoryRecords.EMPTY, 2, leaderStart));
        replica.pass(ScriptedReplica.JOB_MS);

        assertThat(replica.fetches)
                .last()
                .returns(2L, FetchFrom::offset)
                .returns(leaderStart, FetchFrom::logStartOffset);
        replica.tell(new Partition.Lead(Images.of(1, 3, 3, List.of(1), List.of(1))));
        replica.tell(Partition.Append.ofCoordinator(Fixture.batch("later"), (short) 1, 3, answer -> {}));
        assertThat(replica.handle().view().log().lastStableOffset()).isEqualTo(staysOpen ? 1 : 3);
    }

    @Test
    void aLogThatBeginsAnewAtItsLeadersStartTakesTheRecordsFromThere() {
        replica.tell(new Partition.Follow(Images.of(2, 1, 1, BOTH, List.of(2))));
        replica.tell(new Partition.FromLeader(replica, Errors.OFFSET_OUT_OF_RANGE, null, MemoryRecords.EMPTY, 7, 6));
        replica.pass(ScriptedReplica.JOB_MS);

        MemoryRecords next = MemoryRecords.withRecords(6, Compression.NONE, 1, new SimpleRecord(new byte[1]));
        replica.tell(new Partition.FromLeader(replica, Errors.NONE, null, next, 7, 6));

        assertThat(replica.fetches).extracting(FetchFrom::offset).containsExactly(0L, 6L, 7L);
    }

    @Test
    void aFollowerReportsAStartThatItsOwnRetentionHasMoved() {
        replica.tell(new Partition.Follow(Images.of(2, 1, 1, BOTH, BOTH)));
        MemoryRecords old = MemoryRecords.withRecords(0, Compression.NONE, 1, new SimpleRecord(1L, new byte[1]));
        replica.tell(new Partition.FromLeader(replica, Errors.NONE, null, old, 1, 0));

        replica.tell(new Partition.Maintain(Fixture.NOW));

        assertThat(replica.fetches).last().extracting(FetchFrom::logStartOffset).isEqualTo(1L);
    }

    @Test
    void aRefusedProposalIsRepeatedAfterItsPauseWithoutAnotherFetch() {
        replica.tell(new Partition.Lead(Images.of(1, 1, 1, BOTH, List.of(1))));
        replica.tell(new Partition.FollowerFetched(1, new FollowerFetch(2, 7, 1, 0, 0, 0)));

        for (int proposed = 1; proposed <= 2; proposed++) {
            replica.tell(new Partition.IsrAnswered(replica.proposals.get(0), Errors.INELIGIBLE_REPLICA));
            replica.pass(999);
            assertThat(replica.proposals).hasSize(proposed);

            replica.pass(251);
            assertThat(replica.proposals).hasSize(proposed + 1);
        }
    }
}
