package io.ottla.actors.simulation.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.simulation.Seeds;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the real controller rules, mirror leader and logs of two clusters in one thread. */
@Tag("seeded")
@Tag("part:mirror")
class LinkSimulation {
    @Test
    void keepsEveryInvariant() {
        Seeds.of(30).forEach(seed -> new TwoClusters(seed, BrokenRule.NONE).run());
    }

    @ParameterizedTest
    @CsvSource({
        "L2_APPENDS_A_BATCH_AGAIN, NOTHING_TWICE",
        "L4_APPENDS_ANY_EPOCH, EPOCHS_ABOVE_THE_SOURCE",
        "L6_COPIES_UNCOMMITTED_RECORDS, MIRROR_IS_A_PREFIX_OF_THE_SOURCE",
        "L9_SKIPS_THE_ABORTS, WRITABLE_AFTER_THE_ABORTS",
        "L10_REVERSES_BY_EPOCHS_ALONE, ONE_HISTORY_AFTER_THE_WAY_BACK",
        "COPIES_BEFORE_THE_POLICY_FOLLOWS, COMPACTS_NOTHING_THAT_THE_SOURCE_KEEPS"
    })
    void detectsABrokenRule(BrokenRule rule, TwoClusters.Invariant invariant) {
        assertThat(LongStream.range(0, 200)
                        .anyMatch(seed -> violation(seed, rule).startsWith(invariant.name())))
                .isTrue();
    }

    private static String violation(long seed, BrokenRule rule) {
        try {
            new TwoClusters(seed, rule).run();
            return "";
        } catch (AssertionError violated) {
            return violated.getMessage();
        }
    }
}
