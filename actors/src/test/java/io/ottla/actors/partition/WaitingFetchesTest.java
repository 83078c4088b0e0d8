package io.ottla.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.config.LogConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Fetches that register at the handle, on their own thread, while the actor goes on. */
class WaitingFetchesTest extends PartitionActorFixture {
    @Test
    void aWaiterSleepsUntilItsOffsetIsReadable() throws Exception {
        startLeader();
        Waiter waiter = waitFor(1);

        append("a", ACKS_LEADER, -1);
        answer();
        assertThat(waiter.woken).isNotDone();

        append("b", ACKS_LEADER, -1);
        answer();
        assertThat(waiter.woken).isDone();
    }

    @Test
    void noWakeUpIsLostWhenRegisteringRacesWithAnAppend() throws Exception {
        startLeader();
        for (int offset = 0; offset < 5_000; offset++) {
            append("a", ACKS_LEADER, -1);
            for (int spins = offset % 500; spins > 0; spins--) {
                Thread.onSpinWait();
            }
            Waiter waiter = waitFor(offset);
            answer();

            assertThat(waiter.woken).as("offset %d", offset).isDone();
        }
    }

    @Test
    void aNewLeaderWakesWaiters() throws Exception {
        startLeader();
        Waiter ofLeader = waitFor(0);
        follow(2, 1);
        ofLeader.woken.get(10, TimeUnit.SECONDS);

        Waiter ofFollower = waitFor(0);
        assertThat(ofFollower.woken).isNotDone();
        follow(3, 2);
        ofFollower.woken.get(10, TimeUnit.SECONDS);
    }

    @Test
    void aDeletedReplicaWakesEarlierAndLaterWaiters() throws Exception {
        startLeader();
        Waiter earlier = waitFor(0);
        CompletableFuture<Boolean> deleted = new CompletableFuture<>();

        handle.tell(new Partition.Delete(false, deleted::complete));
        deleted.get(10, TimeUnit.SECONDS);

        assertThat(earlier.woken).isDone();
        assertThat(waitFor(0).woken).isDone();
    }

    @Test
    void finishedWaitersLeaveRoomForNewOnes() throws Exception {
        startLeader();
        List<Waiter> waiting = new ArrayList<>();
        while (waiting.size() < DataWaiters.MAX_WAITING / 2) {
            waiting.add(waitFor(0));
            for (int i = 0; i < 5; i++) {
                waitFor(0).woken.complete(false);
            }
        }

        append("a", ACKS_LEADER, -1);
        answer();

        assertThat(waiting).allMatch(Waiter::finished);
    }

    @Test
    void aFullQueueEvictsNobodyAndStillTakesACoordinator() throws Exception {
        startLeader();
        List<Waiter> waiting = new ArrayList<>();
        while (waiting.size() < DataWaiters.MAX_WAITING) {
            waiting.add(waitFor(0));
        }
        Waiter surplus = waitFor(0);
        Waiter coordinator = new Waiter();
        handle.tell(new Partition.AwaitData(coordinator, 0, false));
        assertThat(waiting).noneMatch(Waiter::finished);

        append("a", ACKS_LEADER, -1);
        answer();

        assertThat(waiting).allMatch(Waiter::finished);
        assertThat(coordinator.woken).isDone();
        assertThat(surplus.woken).isNotDone();
    }

    private void startLeader() throws Exception {
        start(LogConfig.DEFAULT, 1);
        lead(0, List.of(NODE));
        deleteRecords(0); // Its answer follows the wake-up of the election.
    }

    private void follow(int leader, int epoch) {
        List<Integer> replicas = List.of(NODE, 2, 3);
        handle.tell(new Partition.Follow(Images.of(leader, epoch, epoch, replicas, replicas)));
    }

    private Waiter waitFor(long offset) {
        Waiter waiter = new Waiter();
        handle.await(new Partition.AwaitData(waiter, offset, false));
        return waiter;
    }
}
