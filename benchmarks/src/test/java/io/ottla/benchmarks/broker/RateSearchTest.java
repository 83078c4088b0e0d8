package io.ottla.benchmarks.broker;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RateSearchTest {
    @ParameterizedTest
    @ValueSource(longs = {130, 1_999, 2_000, 2_001, 77_777, 500_000})
    void findsTheLimitToWithinATenth(long limit) {
        assertThat(search(limit)).isBetween((long) (limit / 1.1), limit);
    }

    @Test
    void aBrokerThatHoldsNoRateGetsZero() {
        assertThat(search(0)).isZero();
    }

    private static long search(long limit) {
        RateSearch search = new RateSearch(2_000);
        while (!search.isDone()) {
            search.tried(search.next() <= limit);
        }
        return search.highest();
    }
}
