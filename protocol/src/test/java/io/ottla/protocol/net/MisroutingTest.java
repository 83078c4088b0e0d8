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
        assertThat(misrouting.refused(FIRST, 3, 100)).isFalse();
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

        assertThat(misrouting.refused(SECOND, 7, 2 * Misrouting.TOLERATED_MS)).isFalse();
        assertThat(misrouting.refused(SECOND, 7, 3 * Misrouting.TOLERATED_MS)).isTrue();
    }
}
