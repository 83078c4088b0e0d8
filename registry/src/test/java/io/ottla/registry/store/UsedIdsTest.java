package io.ottla.registry.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.state.LogEntry;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UsedIdsTest {
    private static UsedIds of(Map<String, Integer> highest) {
        UsedIds ids = new UsedIds();
        ids.add("no record of a registry", null);
        ids.add(UsedIds.KEY, RecordFormat.encode(new LogEntry.IdsUsed(highest)).value());
        return ids;
    }

    private static Map<String, Integer> skipping(UsedIds own, UsedIds lost, Instant now) {
        return ((LogEntry.IdsUsed) RecordFormat.decode(UsedIds.KEY, own.skipping(lost, now), 0)
                        .orElseThrow())
                .highest();
    }

    @Test
    void skipsInEveryContextAndKeepsItsOwnIds() {
        UsedIds lost = of(Map.of(".", 7, ".imported", Integer.MAX_VALUE - 100));

        Map<String, Integer> next = skipping(of(Map.of(".own", 5_000_000)), lost, Instant.EPOCH);

        assertThat(next)
                .isEqualTo(
                        Map.of(".", 1_000_007, ".imported", Integer.MAX_VALUE - 50, ".own", 5_000_000, "*", 1_000_000));
        assertThat(of(next).areFarAbove(lost)).isTrue();
        assertThat(lost.areFarAbove(lost)).isFalse();
        assertThat(skipping(new UsedIds(), of(next), Instant.EPOCH)).containsEntry("*", 2_000_000);
    }

    @Test
    void aLaterRestoreWithoutASavedStateBeginsAboveAnEarlierOne() {
        Instant first = Instant.parse("2027-01-01T00:00:00Z");

        assertThat(skipping(new UsedIds(), new UsedIds(), first.plusSeconds(60)).get("."))
                .isEqualTo(skipping(new UsedIds(), new UsedIds(), first).get(".") + 60);
    }
}
