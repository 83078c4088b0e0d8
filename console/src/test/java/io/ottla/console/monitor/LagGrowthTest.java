package io.ottla.console.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.parts.Trouble;
import io.ottla.web.metrics.BrokerStats;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LagGrowthTest {
    private final LagGrowth growth = new LagGrowth();

    @Test
    void namesAGroupThatHasStoppedUntilItsLagFalls() {
        assertThat(feed(LagGrowth.STEPS, step -> 7, step -> 100 + step)).isEmpty();

        List<Trouble> found = growth.add(120_000, List.of(offset("billing", 7, 500)));
        assertThat(found)
                .containsExactly(new Trouble(
                        Trouble.LAG, "billing", "orders: it is 500 offsets behind, and commits nothing", 0L));
        assertThat(LagGrowth.topicOf(found.get(0))).isEqualTo("orders");
        assertThat(growth.add(132_000, List.of(offset("billing", 8, 499)))).isEmpty();
    }

    @Test
    void aStoppedGroupStaysNamedWhenItsTopicFallsQuiet() {
        assertThat(feed(100, step -> 7, step -> 100 + Math.min(step, 20))).hasSize(1);
    }

    @Test
    void namesAGroupThatIsTooSlow() {
        assertThat(feed(30, step -> 700L * step, step -> 300L * step))
                .extracting(Trouble::reason)
                .containsExactly("orders: it is 8700 offsets behind, and reads less than is written");
    }

    @Test
    void sparesGroupsThatKeepUpOrRest() {
        assertThat(feed(30, step -> 7, step -> 400)).as("no writes").isEmpty();
        assertThat(feed(30, step -> 1_000L * step, step -> 400 + step))
                .as("commits that drift")
                .isEmpty();
        assertThat(feed(30, step -> 7, step -> step == 29 ? 50 : 1))
                .as("a marker, then a write")
                .isEmpty();
        assertThat(feed(30, step -> 1_000L * (step / 5), step -> 10 + 200L * (step % 5)))
                .as("rare commits")
                .isEmpty();
    }

    @Test
    void followsABoundedNumberOfSeries() {
        List<Trouble> found = List.of();
        for (int step = 0; step <= LagGrowth.STEPS; step++) {
            long lag = 2 + step;
            found = growth.add(
                    step,
                    IntStream.range(0, 6_000)
                            .mapToObj(id -> offset("g" + id, 0, lag))
                            .toList());
        }
        assertThat(found).hasSize(LagGrowth.MAX_SERIES);
    }

    private List<Trouble> feed(int samples, IntToLongFunction committed, IntToLongFunction lag) {
        List<Trouble> found = growth.add(0, List.of());
        for (int step = 0; step < samples; step++) {
            found = growth.add(
                    step * 12_000L, List.of(offset("billing", committed.applyAsLong(step), lag.applyAsLong(step))));
        }
        return found;
    }

    private static BrokerStats.GroupOffset offset(String group, long committed, long lag) {
        return new BrokerStats.GroupOffset(group, "orders", 0, committed, OptionalLong.of(lag));
    }
}
