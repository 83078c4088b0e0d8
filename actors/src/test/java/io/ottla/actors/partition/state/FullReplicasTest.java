package io.ottla.actors.partition.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.partition.Images;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** The ISR that node 1 proposes as leader when disks are full. Its log ends at offset 10. */
class FullReplicasTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);

    @Test
    void aFullLeaderHandsOverOnceTheOthersHaveItsWholeLog() {
        LeaderState leader = leader(ALL, false);
        fetch(leader, 2, 10, true);
        fetch(leader, 3, 9, true);
        assertThat(leader.isHandingOver()).isTrue();
        assertThat(leader.propose(0)).isEmpty();

        fetch(leader, 3, 10, true);

        assertThat(proposed(leader)).containsExactly(2, 3);
        leader.setRoom(true);
        assertThat(leader.isHandingOver()).as("the proposal may yet be granted").isTrue();
    }

    @Test
    void aFullLeaderDoesNotHandOverToAFullFollower() {
        LeaderState leader = leader(ALL, false);
        fetch(leader, 2, 10, false);
        fetch(leader, 3, 10, true);

        assertThat(proposed(leader)).containsExactly(3);
    }

    @Test
    void nothingChangesWhenAllDisksAreFull() {
        LeaderState leader = leader(ALL, false);
        fetch(leader, 2, 10, false);
        fetch(leader, 3, 10, false);

        assertThat(leader.propose(0)).isEmpty();
        assertThat(leader.isHandingOver()).isFalse();
    }

    @Test
    void theLastReplicaInSyncLeadsUntilAnotherHasJoined() {
        LeaderState leader = leader(List.of(1), false);
        assertThat(leader.isHandingOver()).isFalse();

        fetch(leader, 2, 10, true);
        assertThat(proposed(leader)).containsExactly(1, 2);
        leader.decided(Images.of(1, 1, 2, ALL, List.of(1, 2)), 0);

        assertThat(proposed(leader)).containsExactly(2);
    }

    @Test
    void aLeaderWhoseControllerRefusesTheHandOverLeadsOnAndAsksAgainLater() {
        LeaderState leader = leader(List.of(1, 2), false);
        fetch(leader, 2, 10, true);

        leader.answered(leader.propose(0).orElseThrow(), Errors.INVALID_REQUEST, 0);

        assertThat(leader.isHandingOver()).isFalse();
        assertThat(leader.propose(0)).isEmpty();
        leader.setRoom(false);
        assertThat(proposed(leader)).containsExactly(2);
    }

    @Test
    void aFullFollowerLeavesAtOnceAndJoinsOnlyWithRoom() {
        LeaderState leader = leader(ALL, true);
        fetch(leader, 2, 10, true);
        fetch(leader, 3, 10, false);
        assertThat(proposed(leader)).containsExactly(1, 2);
        leader.decided(Images.of(1, 1, 2, ALL, List.of(1, 2)), 0);
        assertThat(leader.propose(0)).isEmpty();

        leader.appended(11, 11, 0);
        fetch(leader, 2, 11, true);
        assertThat(leader.highWatermark()).isEqualTo(11);

        fetch(leader, 3, 11, true);
        assertThat(proposed(leader)).containsExactly(1, 2, 3);
    }

    private static LeaderState leader(List<Integer> isr, boolean hasRoom) {
        Brokers all = new Brokers() {
            @Override
            public boolean mayBeInSync(int brokerId, long brokerEpoch) {
                return true;
            }

            @Override
            public boolean isAlive(int brokerId) {
                return true;
            }
        };
        LeaderState leader = new LeaderState(
                1, Images.of(1, 1, 1, ALL, isr), new ReplicationRules(1, 30_000), new LogEnd(10, 10), 5, all, 0);
        leader.setRoom(hasRoom);
        return leader;
    }

    private static void fetch(LeaderState leader, int replica, long offset, boolean hasRoom) {
        leader.fetched(new FollowerFetch(replica, 7, 0, offset, 0, leader.safeEnd(), hasRoom), 0);
    }

    private static List<Integer> proposed(LeaderState leader) {
        return leader.propose(0).orElseThrow().isr().stream()
                .map(IsrChange.InSync::brokerId)
                .toList();
    }
}
