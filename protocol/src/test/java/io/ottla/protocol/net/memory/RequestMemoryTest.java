package io.ottla.protocol.net.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestMemoryTest {
    private final RequestMemory memory = new RequestMemory(100);
    private final List<Integer> granted = new ArrayList<>();

    @Test
    void holdsWhatFitsOrIsAlone() {
        assertThat(memory.tryHold(150)).isTrue();
        assertThat(memory.tryHold(1)).isFalse();
        memory.release(150);

        assertThat(memory.tryHold(60)).isTrue();
        assertThat(memory.tryHold(60)).isFalse();
        assertThat(memory.tryHold(40)).isTrue();
    }

    @Test
    void grantsTheSmallestRequestFirst() {
        memory.hold(100);
        enqueue(90);
        enqueue(30);
        enqueue(20);

        memory.release(100);

        assertThat(granted).containsExactly(20, 30);
        assertThat(memory.heldBytes()).isEqualTo(50);
    }

    @Test
    void smallRequestsDoNotStarveALargeOne() {
        memory.hold(30);
        enqueue(90);
        assertThat(memory.tryHold(30)).isFalse();

        for (int i = 0; i < 4; i++) {
            enqueue(30);
            memory.release(30);
        }

        assertThat(granted).containsExactly(30, 30, 30, 90);
    }

    @Test
    void cancellingLeavesTheQueueOrReleasesWhatWasGranted() {
        ReservationQueue.Entry first = enqueue(60);
        memory.cancel(enqueue(70));
        memory.cancel(first);

        assertThat(granted).containsExactly(60);
        assertThat(memory.heldBytes()).isZero();
        assertThat(memory.isAwaited()).isFalse();
    }

    private ReservationQueue.Entry enqueue(int bytes) {
        return memory.enqueue(bytes, () -> granted.add(bytes));
    }

    @Test
    void noticesThatMoreIsReleasedThanWasHeld() {
        memory.hold(10);

        assertThatThrownBy(() -> memory.release(11)).isInstanceOf(IllegalStateException.class);
    }
}
