package io.ottla.tier.state;

import static io.ottla.tier.state.RequestLimit.Outcome.OVERLOAD;
import static io.ottla.tier.state.RequestLimit.Outcome.QUICK;
import static io.ottla.tier.state.RequestLimit.Outcome.SLOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.tier.state.RequestLimit.Outcome;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RequestLimitTest {
    private RequestLimit limit = new RequestLimit(RequestLimit.MOST);

    /** Begins as many requests as have room, ends them, and returns how many they were. */
    private int wave(Outcome outcome) {
        int begun = 0;
        for (; limit.hasRoom(); begun++) {
            limit.began();
        }
        for (int ended = 0; ended < begun; ended++) {
            limit.ended(outcome);
        }
        return begun;
    }

    @Test
    void throttlingHalvesWhatRanAndEachWaveOfSuccessesAddsOne() {
        IntStream.range(0, 20).forEach(request -> limit.began());
        limit.ended(OVERLOAD);
        IntStream.range(0, 19).forEach(request -> limit.ended(QUICK));

        assertThat(List.of(wave(QUICK), wave(QUICK), wave(QUICK))).containsExactly(11, 12, 13);
    }

    @Test
    void oneRequestAlwaysHasRoom() {
        limit.began();
        limit.ended(OVERLOAD);

        assertThat(wave(QUICK)).isEqualTo(1);
    }

    @Test
    void itRisesAboveItsFirstValueOnlyWhileItIsUsedUpAndRequestsAreQuick() {
        limit = new RequestLimit(4);
        for (int alone = 0; alone < 100; alone++) {
            limit.began();
            limit.ended(QUICK);
        }

        assertThat(List.of(wave(SLOW), wave(SLOW), wave(QUICK), wave(QUICK), wave(SLOW), wave(SLOW)))
                .containsExactly(4, 4, 4, 5, 6, 6);
    }
}
