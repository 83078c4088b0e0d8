package io.ottla.tier.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RequestLimitTest {
    private final RequestLimit limit = new RequestLimit();

    /** Begins as many requests as have room, ends them, and returns how many they were. */
    private int wave() {
        int begun = 0;
        for (; limit.hasRoom(); begun++) {
            limit.began();
        }
        for (int ended = 0; ended < begun; ended++) {
            limit.ended(false);
        }
        return begun;
    }

    @Test
    void throttlingHalvesWhatRanAndEachWaveOfSuccessesAddsOne() {
        IntStream.range(0, 20).forEach(request -> limit.began());
        limit.ended(true);
        IntStream.range(0, 19).forEach(request -> limit.ended(false));

        assertThat(List.of(wave(), wave(), wave())).containsExactly(11, 12, 13);
    }

    @Test
    void oneRequestAlwaysHasRoom() {
        limit.began();
        limit.ended(true);

        assertThat(wave()).isEqualTo(1);
    }
}
