package io.ottla.server.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class UnclaimedWatchTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Optional<List<Integer>> STEADY = Optional.of(List.of(3, 5));
    private static final Optional<List<Integer>> MOVED = Optional.of(List.of(3, 6));

    private final UnclaimedWatch watch = new UnclaimedWatch();

    /** Whether this look ends with the abort. */
    private boolean look(long start, boolean claimed, Optional<List<Integer>> before, Optional<List<Integer>> after) {
        Set<TopicPartition> asked = watch.look(Map.of(ORDERS, start), before).keySet();
        return !asked.isEmpty()
                && watch.answered(claimed ? Set.of() : asked, after).contains(ORDERS);
    }

    @Test
    void threeLooksThatAgreeEndATransaction() {
        assertThat(List.of(
                        look(7, false, STEADY, STEADY), look(7, false, STEADY, STEADY), look(7, false, STEADY, STEADY)))
                .containsExactly(false, false, true);
    }

    @Test
    void aClaimAnotherTransactionOrAChangeOfCoordinatorsBeginsTheCountAnew() {
        look(7, false, STEADY, STEADY);
        look(7, false, STEADY, STEADY);

        assertThat(List.of(
                        look(7, true, STEADY, STEADY),
                        look(7, false, STEADY, STEADY),
                        look(8, false, STEADY, STEADY),
                        look(8, false, STEADY, STEADY),
                        look(8, false, STEADY, MOVED),
                        look(8, false, MOVED, MOVED),
                        look(8, false, MOVED, MOVED)))
                .containsOnly(false);
        for (int count = 0; count < 5; count++) {
            assertThat(look(8, false, Optional.empty(), Optional.empty())).isFalse();
        }
    }
}
