package io.ottla.actors.membership.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.membership.state.Greetings.Step;
import io.ottla.actors.remote.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class GreetingsTest {
    private static final NodeAddress PEER = Nodes.address(2);
    private static final long TICK_MS = 200;

    private final Greetings greetings = new Greetings();

    @Test
    void oneProbeIsUnderWayAtATime() {
        assertThat(greetings.next(PEER, 0)).isEqualTo(Step.PROBE);
        assertThat(greetings.next(PEER, 1_800)).isEqualTo(Step.WAIT);
    }

    @Test
    void anOpenPortWithoutAnAnswerIsProbedOnceASecond() {
        assertThat(probesWithin(3_500, false)).containsExactly(0L, 200L, 600L, 1_400L, 2_400L, 3_400L);
    }

    @Test
    void aClosedPortIsProbedAtEveryTick() {
        assertThat(probesWithin(700, true)).containsExactly(0L, 200L, 400L, 600L);
    }

    @Test
    void aPeerThatAnswersIsNotProbedUntilItFallsSilent() {
        probesWithin(1, false);
        for (long nowMs = TICK_MS; nowMs <= 2_000; nowMs += TICK_MS) {
            greetings.answered(PEER, nowMs - 1);
            assertThat(greetings.next(PEER, nowMs)).isEqualTo(Step.HELLO);
        }

        assertThat(greetings.next(PEER, 2_000 + TICK_MS)).isEqualTo(Step.PROBE);
    }

    @Test
    void anOldAnswerSparesNoProbe() {
        probesWithin(1, false);
        greetings.answered(PEER, 10);

        assertThat(greetings.next(PEER, 5_000)).isEqualTo(Step.PROBE);
    }

    private List<Long> probesWithin(long untilMs, boolean isClosed) {
        List<Long> times = new ArrayList<>();
        for (long nowMs = 0; nowMs < untilMs; nowMs += TICK_MS) {
            if (greetings.next(PEER, nowMs) == Step.PROBE) {
                greetings.probed(PEER, isClosed, nowMs);
                times.add(nowMs);
            }
        }
        return times;
    }
}
