package io.ottla.protocol.net;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class MisroutingTest {

    private static final TopicPartition FIRST = new TopicPartition("orders", 0);
    private static final TopicPartition SECOND = new TopicPartition("orders", 1);

    private final Misrouting misrouting = new Misrouting();

    @Test
    void aClientThatKeepsAskingForOnePartitionIsMisrouted() {
        refuseRequestsInFlight(FIRST, 100);
        assertThat(misrouting.refused(SECOND, 3, 200)).isFalse();
        assertThat(misrouting.refused(FIRST, 3, 99 + Misrouting.TOLERATED_MS)).isFalse();
        assertThat(misrouting.refused(FIRST, 3, 100 + Misrouting.TOLERATED_MS)).isTrue();
    }

    @Test
    void aClientThatFollowsEachChangeOfLeaderIsNotMisrouted() {
        for (int second = 0; second < 100; second++) {
            assertThat(misrouting.refused(FIRST, second, second * 1_000L)).isFalse();
            assertThat(misrouting.refused(new TopicPartition("others", second), 0, second * 1_000L))
                    .isFalse();
        }
    }

    @Test
    void anEarlierRefusalDoesNotHideAMisroutedClient() {
        assertThat(misrouting.refused(FIRST, 3, 0)).isFalse();

        refuseRequestsInFlight(SECOND, Misrouting.TOLERATED_MS);
        assertThat(misrouting.refused(SECOND, 3, 2 * Misrouting.TOLERATED_MS)).isTrue();
    }

    @Test
    void aSlowClientIsMisroutedOnlyAfterMoreRefusalsThanItHasRequestsInFlight() {
        for (int minute = 0; minute < Misrouting.TOLERATED_REFUSALS; minute++) {
            assertThat(misrouting.refused(FIRST, 3, minute * 60_000L)).isFalse();
        }

        assertThat(misrouting.refused(FIRST, 3, 600_000)).isTrue();
    }

    private void refuseRequestsInFlight(TopicPartition partition, long nowMs) {
        for (int request = 0; request < Misrouting.TOLERATED_REFUSALS; request++) {
            assertThat(misrouting.refused(partition, 3, nowMs)).isFalse();
        }
    }
}
