package io.ottla.coordinators.simulation.queues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ottla.actors.simulation.Seeds;
import io.ottla.actors.simulation.cluster.ClusterSimulator;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Q1 to Q5, Q7 and G7, whatever happens to nodes, network and workers. {@code make simulate SEEDS=n} runs more, {@code -Dottla.seed=s} one again. */
@Tag("seeded")
@Tag("part:queues")
class QueuesOnClusterSimulation {
    private static final int USUALLY = 80;
    private static final int SEEDS_TO_NOTICE = 300;

    @Test
    void everyRecordIsAcceptedOrBecomesADeadLetter() {
        assertThat(Seeds.of(USUALLY).map(seed -> run(seed, Set.of())).sum())
                .as("records finished and redriven")
                .isPositive();
    }

    @ParameterizedTest
    @EnumSource(QueueRule.class)
    @Tag("long")
    void aBrokenRuleIsNoticed(QueueRule rule) {
        String invariant = switch (rule) {
            case ONE_HOLDER -> "Q1";
            case ANSWER_WHEN_STORED, FENCE_LEADERS -> "Q2";
            case LOCKS_END -> "Q3";
            case LETTER_FIRST -> "Q4";
            case STORE_LEASES -> "Q5";
            case REMEMBER_LETTERS -> "Q7";
            case READ_KEYS -> "G7";
        };
        // A broken rule may break others first in some seeds.
        assertThat(LongStream.range(0, SEEDS_TO_NOTICE)
                        .mapToObj(seed -> catchThrowable(() -> run(seed, Set.of(rule))))
                        .anyMatch(failure -> failure != null
                                && String.valueOf(failure.getMessage()).contains(invariant + ":")))
                .as("a seed breaks " + invariant)
                .isTrue();
    }

    private static long run(long seed, Set<QueueRule> broken) {
        QueueWorld world = new QueueWorld(broken);
        ClusterSimulator.run(seed, world);
        return Math.min(world.finished(), world.redriven());
    }
}
