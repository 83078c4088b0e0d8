package io.ottla.actors.partition.readers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.actors.partition.readers.ReadAheads.Range;
import io.ottla.actors.partition.readers.ReadAheads.State;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class ReadAheadsTest {
    private final Queue<Runnable> disk = new ArrayDeque<>();
    private long nowMs;
    private final ReadAheads reads = new ReadAheads(() -> nowMs);

    @Test
    void readsRunOneAtATimeAndCountAsCachedForAWhile() {
        CompletableFuture<Boolean> first = load(0);
        assertThat(load(0)).isSameAs(first);
        CompletableFuture<Boolean> second = load(1);
        assertThat(disk).hasSize(1);

        disk.remove().run();
        assertThat(first).isDone();
        assertThat(second).isNotDone();
        assertThat(reads.state(range(0))).isEqualTo(State.CACHED);

        nowMs += ReadAheads.FRESH_MS;
        assertThat(reads.state(range(0))).isEqualTo(State.UNKNOWN);
        assertThat(reads.state(range(1))).isEqualTo(State.LOADING);
    }

    @Test
    void lookUpsRunOneAtATimeAlsoAfterAFailure() {
        CompletableFuture<Integer> failing = reads.lookUp(() -> Integer.valueOf("x"), disk::add);
        CompletableFuture<Integer> second = reads.lookUp(() -> 2, disk::add);
        assertThat(disk).hasSize(1);

        disk.remove().run();
        disk.remove().run();

        assertThat(failing).isCompletedExceptionally();
        assertThat(second).isCompletedWithValue(2);
    }

    @Test
    void aReadThatHangsTakesOneThreadAndKeepsNoWaiterForLong() {
        CompletableFuture<Boolean> early = load(0);
        for (int offset = 1; offset < 10 * ReadAheads.MAX; offset++) {
            nowMs += ReadAheads.RETRY_MS;
            assertThat(load(offset)).isNotDone();
        }
        assertThat(early).isDone();
        assertThat(disk).hasSize(1);

        int ran = 0;
        for (; !disk.isEmpty(); ran++) {
            disk.remove().run();
        }
        assertThat(ran).isEqualTo(ReadAheads.MAX);
    }

    @Test
    void onlyTheNewestAreRemembered() {
        for (int offset = 0; offset <= 2 * ReadAheads.MAX; offset++) {
            assertThat(reads.load(range(offset), () -> true, Runnable::run)).isDone();
        }

        assertThat(reads.state(range(0))).isEqualTo(State.UNKNOWN);
        assertThat(reads.state(range(1))).isEqualTo(State.CACHED);
    }

    @Test
    void aFailureReachesTheDisksThreadAndIsTriedAgainLater() {
        CompletableFuture<Boolean> failing =
                reads.load(range(0), () -> List.of(true).get(1), disk::add);
        CompletableFuture<Boolean> refused = reads.load(range(1), () -> true, task -> {
            throw new RejectedExecutionException();
        });

        assertThatThrownBy(disk.remove()::run).isInstanceOf(IndexOutOfBoundsException.class);

        assertThat(List.of(failing, refused)).allMatch(CompletableFuture::isDone);
        assertThat(reads.state(range(0))).isEqualTo(State.FAILED);
        nowMs += ReadAheads.RETRY_MS;
        assertThat(reads.state(range(0))).isEqualTo(State.UNKNOWN);
    }

    private CompletableFuture<Boolean> load(long offset) {
        return reads.load(range(offset), () -> true, disk::add);
    }

    private static Range range(long offset) {
        return new Range(offset, 1_000, false);
    }
}
