package io.ottla.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.partition.state.FetchFrom;
import io.ottla.actors.partition.state.FollowerFetch;
import io.ottla.storage.EpochEndOffset;
import io.ottla.storage.Fixture;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.simulated.InMemoryDisk;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;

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
