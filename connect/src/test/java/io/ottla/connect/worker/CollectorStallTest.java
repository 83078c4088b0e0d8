package io.ottla.connect.worker;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CollectorStallTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "long collections and no step, 0, 6, 2000, true",
        "long collections and a step, 1, 60, 20000, false",
        "one pause of a minute, 0, 1, 60000, false",
        "many short collections, 0, 100, 500, false"
    })
    void onlyManyLongCollectionsWithoutProgressAreAStall(
            String name, long steps, long collections, long collectedMs, boolean stalled) {
        CollectorStall stall = new CollectorStall();

        assertThat(stall.isStalled(7, 1_000, 50_000)).isFalse();
        assertThat(stall.isStalled(7 + steps, 1_000 + collections, 50_000 + collectedMs))
                .as(name)
                .isEqualTo(stalled);
    }
}
