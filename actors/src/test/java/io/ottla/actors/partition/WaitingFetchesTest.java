package io.ottla.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.LogConfig;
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
    void finishedWaitersDoNotCountTowardsTheLimit() throws Exception {
        startLeader();
        List<Waiter> waiting = new ArrayList<>(List.of(waitFor(0)));
        for (int i = 0; i < 2 * DataWaiters.MAX_WAITING; i++) {
            waitFor(0).woken.complete(false);
        }
        while (waiting.size() < DataWaiters.MAX_WAITING) {
            waiting.add(waitFor(0));
        }
        assertThat(waiting).noneMatch(Waiter::finished);

        waitFor(0);

        assertThat(waiting).filteredOn(Waiter::finished).containsExactly(waiting.get(0));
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
