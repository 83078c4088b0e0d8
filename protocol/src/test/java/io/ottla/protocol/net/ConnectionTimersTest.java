package io.ottla.protocol.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.ottla.protocol.api.ClientConnection.Cancellable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectionTimersTest {
    private static final long NO_ALARM = -1;

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final List<Integer> ran = new ArrayList<>();
    private long nowMs;
    private final ConnectionTimers timers =
            new ConnectionTimers(channel.eventLoop(), () -> TimeUnit.MILLISECONDS.toNanos(nowMs));

    @BeforeEach
    void freeze() {
        channel.freezeTime();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void eachTimerRunsOnceWhenItIsDueUnlessItWasCancelled(long seed) {
        Random random = new Random(seed);
        Map<Integer, Long> dueMs = new HashMap<>();
        List<Cancellable> all = new ArrayList<>();
        for (int step = 0; step < 2_000; step++) {
            int number = step;
            long delayMs = random.nextInt(random.nextBoolean() ? 5 : 300);
            all.add(timers.schedule(() -> ran.add(number), delayMs));
            dueMs.put(number, nowMs + delayMs);
            int cancelled = Math.max(0, step - random.nextInt(50));
            all.get(cancelled).cancel();
            dueMs.remove(cancelled);

            advance(random.nextInt(4));

            assertThat(ran)
                    .containsExactlyInAnyOrderElementsOf(dueMs.keySet().stream()
                            .filter(timer -> dueMs.get(timer) <= nowMs)
                            .toList())
                    .isSortedAccordingTo((a, b) -> dueMs.get(a).compareTo(dueMs.get(b)));
            ran.forEach(dueMs::remove);
            ran.clear();
        }
    }

    @Test
    void requestsWithTheSameTimeoutSetOneAlarm() {
        for (int request = 0; request < 100; request++) {
            timers.schedule(() -> ran.add(1), 30_000).cancel();
            advance(1);
        }

        assertThat(channel.runScheduledPendingTasks()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(29_900));
        assertThat(advance(29_900)).isEqualTo(NO_ALARM);
        assertThat(ran).isEmpty();
    }

    @Test
    void aTaskCancelsAnotherThatIsDueWithIt() {
        Cancellable second = timers.schedule(() -> ran.add(2), 2);
        timers.schedule(second::cancel, 1);

        advance(2);

        assertThat(ran).isEmpty();
    }

    @Test
    void theLongestDelayIsNotDueAtOnce() {
        advance(1);
        timers.schedule(() -> ran.add(1), Long.MAX_VALUE);

        advance(1);

        assertThat(ran).isEmpty();
    }

    @Test
    void aClosedConnectionKeepsNoAlarm() {
        timers.schedule(() -> ran.add(1), 10);
        timers.close();
        timers.schedule(() -> ran.add(2), 10);

        assertThat(advance(1)).isEqualTo(NO_ALARM);
        advance(10);
        assertThat(ran).isEmpty();
    }

    /** Returns the nanoseconds until the next alarm. */
    private long advance(long ms) {
        nowMs += ms;
        channel.advanceTimeBy(ms, TimeUnit.MILLISECONDS);
        return channel.runScheduledPendingTasks();
    }
}
