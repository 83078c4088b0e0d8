package io.ottla.coordinators.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RestartPaceTest {
    private final RestartPace pace = new RestartPace();

    @Test
    void waitsLongerEachTimeUpToABound() {
        assertThat(pace.pauseMs(0)).isEqualTo(200);
        assertThat(pace.pauseMs(1)).isEqualTo(400);
        for (int i = 0; i < 10; i++) {
            pace.pauseMs(2);
        }
        assertThat(pace.pauseMs(3)).isEqualTo(10_000);
    }

    @Test
    void beginsAnewWhenAShardHasLasted() {
        pace.pauseMs(0);
        pace.pauseMs(1);

        pace.begun(1_000);

        assertThat(pace.pauseMs(61_000)).isEqualTo(200);
        pace.begun(61_000);
        assertThat(pace.pauseMs(61_001)).isEqualTo(400);
    }
}
