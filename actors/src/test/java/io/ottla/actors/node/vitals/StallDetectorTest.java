package io.ottla.actors.node.vitals;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class StallDetectorTest {
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger asked = new AtomicInteger();
    private final AtomicInteger served = new AtomicInteger();
    private final AtomicLong dayMs = new AtomicLong(1_000_000);
    private final StallDetector stallDetector =
            new StallDetector(nanos::get, dayMs::get, unused -> asked.incrementAndGet());

    @Test
    void aNodeThatRunsServes() {
        for (int i = 0; i < 100; i++) {
            pass(300);
            stallDetector.beat();
            assertThat(stallDetector.lives()).isTrue();
        }
        assertThat(asked).hasValue(0);
    }

    @Test
    void aNodeThatStoodStillAsksBeforeItServes() {
        pass(1_100);

        assertThat(stallDetector.lives()).isFalse();
        stallDetector.whenItLives(served::incrementAndGet);
        assertThat(asked).hasValue(1);
        assertThat(served).hasValue(0);

        stallDetector.answered(false);
        assertThat(served).hasValue(1);
        assertThat(stallDetector.lives()).isTrue();
    }

    /** The clock that measures periods stands still while the machine is asleep. */
    @Test
    void aNodeWhoseMachineWasAsleepAsksBeforeItServes() {
        pass(300);
        dayMs.addAndGet(60_000);

        assertThat(stallDetector.lives()).isFalse();
        assertThat(asked).hasValue(1);
        stallDetector.answered(false);
        assertThat(stallDetector.lives()).isTrue();
    }

    @Test
    void aClockThatIsSetBackChangesNothing() {
        pass(300);
        dayMs.addAndGet(-3_600_000);

        assertThat(stallDetector.lives()).isTrue();
        stallDetector.beat();
        pass(1_100);
        assertThat(stallDetector.lives()).isFalse();
    }

    @Test
    void theTimerNoticesItToo() {
        pass(1_100);
        stallDetector.beat();

        assertThat(stallDetector.lives()).isFalse();
        assertThat(asked).hasValue(1);
    }

    @Test
    void itServesAfterASecondWithoutAnAnswer() {
        pass(5_000);
        assertThat(stallDetector.lives()).isFalse();
        stallDetector.whenItLives(served::incrementAndGet);

        pass(500);
        stallDetector.beat();
        assertThat(stallDetector.lives()).isFalse();
        pass(500);
        stallDetector.beat();

        assertThat(stallDetector.lives()).isTrue();
        assertThat(served).hasValue(1);
        assertThat(asked).hasValue(1);
    }

    @Test
    void itHasJustWokenUntilTheControllerSaysThatItIsUnfenced() {
        assertThat(stallDetector.hasJustWoken()).isFalse();
        pass(5_000);
        assertThat(stallDetector.hasJustWoken()).isTrue();
        stallDetector.beat();

        stallDetector.answered(true);
        assertThat(stallDetector.hasJustWoken()).isTrue();
        stallDetector.answered(false);
        assertThat(stallDetector.hasJustWoken()).isFalse();
    }

    @Test
    void withoutAnAnswerItHasJustWokenForThreeSecondsAfterItsLastPause() {
        pass(5_000);
        stallDetector.beat();
        pass(5_000);

        for (int beat = 0; beat < 10; beat++) {
            stallDetector.beat();
            assertThat(stallDetector.hasJustWoken()).isTrue();
            pass(300);
        }

        assertThat(stallDetector.hasJustWoken()).isFalse();
    }

    @Test
    void whoComesWhenItServesDoesNotWait() {
        stallDetector.whenItLives(served::incrementAndGet);

        assertThat(served).hasValue(1);
    }

    private void pass(long ms) {
        nanos.addAndGet(ms * 1_000_000);
        dayMs.addAndGet(ms);
    }
}
