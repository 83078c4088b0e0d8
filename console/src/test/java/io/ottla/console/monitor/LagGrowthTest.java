package io.ottla.console.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.parts.Trouble;
import io.ottla.web.metrics.BrokerStats;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LagGrowthTest {
    private final LagGrowth growth = new LagGrowth();

    @Test
    void namesAGroupThatHasStoppedUntilItsLagFalls() {
        assertThat(feed(LagGrowth.STEPS, step -> 7, step -> 100 + step)).isEmpty();

        List<Trouble> found = add(120_000, 1, offset("billing", 7, 500));
        assertThat(found)
                .containsExactly(new Trouble(
                        Trouble.LAG, "billing", "orders: it is 500 offsets behind, and commits nothing", 12_000L));
        assertThat(LagGrowth.topicOf(found.get(0))).isEqualTo("orders");
        assertThat(add(132_000, 1, offset("billing", 8, 499))).isEmpty();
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
    void namesAStoppedGroupAmongThousandsThatRest() {
        List<Trouble> found = List.of();
        for (int step = 0; step <= LagGrowth.STEPS; step++) {
            found = add(
                    step,
                    0,
                    Stream.concat(
                                    IntStream.range(0, 60_000).mapToObj(id -> offset("old" + id, 0, 900)),
                                    Stream.of(offset("shipping", 7, step == 0 ? 0 : 100)))
                            .toArray(BrokerStats.GroupOffset[]::new));
        }

        assertThat(found).extracting(Trouble::name).containsExactly("shipping");
    }

    @Test
    void namesAGroupWhoseMembersHaveLeftALagInAQuietTopic() {
        add(0, 2, offset("counter", 0, 900));
        for (int step = 1; step < LagGrowth.STEPS; step++) {
            assertThat(add(step, 0, offset("counter", 100, 800))).isEmpty();
        }
        for (int step = 0; step < 30; step++) {
            assertThat(add(step, 0, offset("counter", 100, 800)))
                    .extracting(Trouble::reason)
                    .containsExactly("orders: it is 800 offsets behind, and commits nothing");
        }
        assertThat(add(99, 1, offset("counter", 200, 700))).isEmpty();
    }

    @Test
    void aResetBeginsTheTrendAnew() {
        assertThat(feed(30, step -> step < 15 ? 1_000 : 0, step -> step < 15 ? 5 : 1_005))
                .isEmpty();
        assertThat(feed(12, step -> step < 5 ? 1_000 : 0, step -> step < 5 ? 5 : 1_005))
                .isEmpty();
    }

    @Test
    void namesThePartitionWithMostOfTheLag() {
        List<Trouble> found = List.of();
        for (int step = 0; step <= LagGrowth.STEPS; step++) {
            found = add(
                    step,
                    3,
                    offset("billing", step, 8L * step),
                    new BrokerStats.GroupOffset("billing", "orders", 5, step, OptionalLong.of(92L * step)));
        }

        assertThat(found)
                .extracting(Trouble::reason)
                .singleElement()
                .asString()
                .endsWith("; partition 5 has 92 % of that");
    }

    @Test
    void saysWhatItCannotFollow() {
        List<Trouble> found = List.of();
        for (long lag : List.of(2L, 3L)) {
            found = add(
                    lag,
                    1,
                    IntStream.range(0, LagGrowth.MAX_SERIES + 7)
                            .mapToObj(id -> offset("g" + id, 0, lag))
                            .toArray(BrokerStats.GroupOffset[]::new));
        }

        assertThat(found)
                .extracting(Trouble::reason)
                .containsExactly("the lag of 7 pairs of group and topic rises and is not followed");
    }

    private List<Trouble> feed(int samples, IntToLongFunction committed, IntToLongFunction lag) {
        List<Trouble> found = add(0, 1);
        for (int step = 0; step < samples; step++) {
            found = add(step * 12_000L, 1, offset("billing", committed.applyAsLong(step), lag.applyAsLong(step)));
        }
        return found;
    }

    private List<Trouble> add(long nowMs, int members, BrokerStats.GroupOffset... offsets) {
        Map<String, Integer> sizes =
                Stream.of(offsets).collect(Collectors.toMap(BrokerStats.GroupOffset::group, _ -> members, Math::max));
        return growth.add(nowMs, new BrokerStats.Groups(Optional.empty(), sizes, List.of(offsets)), true);
    }

    private static BrokerStats.GroupOffset offset(String group, long committed, long lag) {
        return new BrokerStats.GroupOffset(group, "orders", 0, committed, OptionalLong.of(lag));
    }
}
