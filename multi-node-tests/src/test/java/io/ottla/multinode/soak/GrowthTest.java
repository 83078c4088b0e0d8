package io.ottla.multinode.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.soak.Growth.Figure;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class GrowthTest {
    private static final Figure FILES = new Figure("files", 5, 10);

    @Test
    void aFigureThatRisesToTheEndHasGrown() {
        assertThat(grown(at -> 1_000 + 5 * at)).singleElement().asString().startsWith("files [1000, 1005,");
    }

    @Test
    void aWarmUpASawtoothAndOnePeakAreNoGrowth() {
        assertThat(grown(at -> 100 * Math.min(at, 10))).isEmpty();
        assertThat(grown(at -> 1_000 * (at % 5))).isEmpty();
        assertThat(grown(at -> at == 39 ? 9_000 : 1_000)).isEmpty();
    }

    @Test
    void aFigureThatAppearsLateHasGrown() {
        Growth growth = new Growth();
        LongStream.range(0, 40).forEach(at -> growth.add(at < 25 ? Map.of() : Map.of(FILES, 50L)));

        assertThat(growth.grown()).hasSize(1);
    }

    private static List<String> grown(LongUnaryOperator figure) {
        Growth growth = new Growth();
        LongStream.range(0, 40).forEach(at -> growth.add(Map.of(FILES, figure.applyAsLong(at))));
        return growth.grown();
    }
}
