package io.ottla.actors.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.ottla.actors.simulation.Seeds;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Clusters under faults, and clusters that break a rule. {@code make simulate SEEDS=n} runs more, {@code -Dottla.seed=s} one again. */
@Tag("seeded")
@Tag("part:cluster")
class ClusterSimulation {
    private static final int USUALLY = 600;
    private static final int SEEDS_TO_NOTICE = 3_000;

    @Test
    void nothingAcknowledgedIsLostWhateverHappens() {
        long acknowledged = Seeds.of(USUALLY)
                .map(seed -> ClusterSimulator.run(seed, Set.of()))
                .sum();

        assertThat(acknowledged).as("records that the faults left room for").isPositive();
    }

    @Test
    void replicationThroughAFailingStoreKeepsAllInvariants() {
        assertThat(Seeds.of(USUALLY / 6)
                        .map(seed -> ClusterSimulator.runWithStore(
                                seed, seed % 3 == 0 ? new TableWriters() : new PlainProducers(), false))
                        .sum())
                .as("reads from the store")
                .isPositive();
    }

    @Test
    void aFailingStoreAloneChangesNoPartition() {
        Seeds.of(USUALLY / 30)
                .forEach(seed -> assertThat(ClusterSimulator.runWithStore(seed, new PlainProducers(), true))
                        .as("reads from the store")
                        .isPositive());
    }

    @ParameterizedTest
    @EnumSource(Rule.class)
    @Tag("long")
    void aBrokenRuleIsNoticed(Rule rule) {
        Set<Invariant> others = EnumSet.noneOf(Invariant.class);
        for (long seed = 0; seed < SEEDS_TO_NOTICE; seed++) {
            try {
                ClusterSimulator.run(seed, Set.of(rule));
            } catch (ClusterSimulator.Failed failed) {
                if (failed.broke(rule.noticedBy())) {
                    return;
                }
                failed.invariant().ifPresent(others::add);
            }
        }
        fail(rule + " is broken, and " + rule.noticedBy() + " does not notice; what does: " + others);
    }

    @Test
    void everyInvariantNoticesABrokenRule() {
        Set<Invariant> used = EnumSet.noneOf(Invariant.class);
        for (Rule rule : Rule.values()) {
            used.add(rule.noticedBy());
        }

        assertThat(used).containsExactlyInAnyOrder(Invariant.values());
    }
}
