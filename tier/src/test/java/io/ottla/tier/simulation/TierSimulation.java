package io.ottla.tier.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.simulation.Seeds;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the real controller rules, replicas, workers, caches and restores of tiered storage in one thread. */
@Tag("seeded")
@Tag("part:tier")
class TierSimulation {
    private static final int ENOUGH_FOR_EVERY_EVENT = 30;
    private static final int MOST_FOR_EVERY_EVENT = 100;

    @Test
    void keepsEveryInvariant() {
        long[] seeds = Seeds.of(100).toArray();
        Set<World.Event> seen = EnumSet.copyOf(World.Event.OF_BACKUP);
        for (long seed : seeds) {
            seen.addAll(new TierRun(seed, Optional.empty()).run());
        }
        if (seeds.length >= ENOUGH_FOR_EVERY_EVENT) {
            // Any change of the store's calls changes what a seed does, so a rare event may need further seeds.
            for (long seed = seeds.length;
                    seed < MOST_FOR_EVERY_EVENT && seen.size() < World.Event.values().length;
                    seed++) {
                seen.addAll(new TierRun(seed, Optional.empty()).run());
            }
            assertThat(seen).containsExactly(World.Event.values());
        }
    }

    @Test
    void aBackupFollowsCompactionAndDeletions() {
        long[] seeds = Seeds.of(60).toArray();
        Set<World.Event> seen = EnumSet.noneOf(World.Event.class);
        for (long seed : seeds) {
            seen.addAll(new BackupRun(seed).run());
        }
        if (seeds.length >= ENOUGH_FOR_EVERY_EVENT) {
            assertThat(seen).containsAll(World.Event.OF_BACKUP);
        }
    }

    @Test
    void aSeedRepeatsItself() {
        TierRun first = new TierRun(1, Optional.empty());
        TierRun second = new TierRun(1, Optional.empty());
        assertThat(first.run()).isEqualTo(second.run());
        assertThat(first.keys()).isEqualTo(second.keys());
    }

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void aBrokenRuleIsNoticed(BrokenRule rule) {
        assertThat(LongStream.range(0, 100)
                        .anyMatch(seed -> firstViolation(seed, rule).startsWith(rule.noticedBy + " ")))
                .isTrue();
    }

    @Test
    void everyInvariantNoticesABrokenRule() {
        assertThat(Stream.of(BrokenRule.values()).map(rule -> rule.noticedBy)).containsExactly(Invariant.values());
    }

    private static String firstViolation(long seed, BrokenRule rule) {
        try {
            new TierRun(seed, Optional.of(rule)).run();
            return "";
        } catch (AssertionError violated) {
            return violated.getMessage();
        }
    }
}
