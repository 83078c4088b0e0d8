package io.ottla.coordinators.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NamedCountersTest {
    private final NamedCounters named = new NamedCounters();

    @Test
    void forgetsTheNameThatWasUnusedForLongest() {
        for (int number = 0; number < 6_000; number++) {
            named.of("busy").add(ShareCounters.Event.FETCH, 1);
            named.of("topic-" + number).add(ShareCounters.Event.FETCH, 1);
        }

        assertThat(named.all()).hasSize(5_000).containsKey("topic-1001").doesNotContainKey("topic-1000");
        assertThat(named.of("busy").count(ShareCounters.Event.FETCH)).isEqualTo(6_000);
    }
}
