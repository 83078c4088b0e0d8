package io.ottla.streams.runtime.thread;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class IdlingTest {
    private static final TopicPartition TABLE = new TopicPartition("table", 0);
    private static final TopicPartition STREAM = new TopicPartition("stream", 0);
    private static final OptionalLong NO_LAG = OptionalLong.of(0);

    private final Idling idling = new Idling(3000);

    @Test
    void recordsOfAnotherInputDoNotRestartTheWait() {
        assertThat(idling.waitedFor(TABLE, NO_LAG, 1000)).isFalse();
        idling.received(STREAM);
        assertThat(idling.waitedFor(TABLE, NO_LAG, 3999)).isFalse();
        assertThat(idling.waitedFor(TABLE, NO_LAG, 4000)).isTrue();
        idling.received(STREAM);
        assertThat(idling.waitedFor(TABLE, NO_LAG, 4001)).isTrue();
    }

    @Test
    void ownRecordsLagAndAnUnknownLagRestartIt() {
        idling.waitedFor(TABLE, NO_LAG, 0);
        idling.received(TABLE);
        assertThat(idling.waitedFor(TABLE, NO_LAG, 5000)).isFalse();
        assertThat(idling.waitedFor(TABLE, OptionalLong.of(1), 9000)).isFalse();
        assertThat(idling.waitedFor(TABLE, NO_LAG, 9001)).isFalse();
        assertThat(idling.waitedFor(TABLE, OptionalLong.empty(), 20_000)).isFalse();
        assertThat(idling.waitedFor(TABLE, NO_LAG, 20_001)).isFalse();
    }

    @Test
    void aClockThatJumpsBackDelaysByOneWaitAtMost() {
        idling.waitedFor(TABLE, NO_LAG, 1_000_000);
        assertThat(idling.waitedFor(TABLE, NO_LAG, 0)).isFalse();
        assertThat(idling.waitedFor(TABLE, NO_LAG, 3000)).isTrue();
    }
}
