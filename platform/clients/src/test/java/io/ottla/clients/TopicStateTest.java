package io.ottla.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class TopicStateTest implements TopicState.Builder {
    private static final TopicPartition PARTITION = new TopicPartition("state", 0);
    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none");
    private final List<Long> applied = new ArrayList<>();
    private final TopicState state = new TopicState(consumer, List.of(PARTITION), Duration.ZERO, this);

    @Test
    void aReadThatTimedOutContinuesWhereItStopped() {
        topicHas(2);
        assertThatThrownBy(state::readToStableEnd).isInstanceOf(TopicState.StillLoading.class);
        assertThat(state.readToStableEnd()).isEqualTo(Map.of(PARTITION, 2L));
        assertThat(applied).containsExactly(0L, 1L);
    }

    @Test
    void startsOverWhenTheTopicWasRecreated() {
        topicHas(1);
        state.readToStableEnd();
        topicHas(0);
        state.readToStableEnd();
        assertThat(applied).isEmpty();
    }

    @Test
    void afterALongPauseItHasOnlyWhatCompactionHasLeft() {
        state.startingOverAfter(pause -> true);
        topicHas(1);
        state.readToStableEnd();
        state.readToStableEnd();
        assertThat(applied).containsExactly(0L);

        // Offset 1 was the tombstone of offset 0.
        consumer.updateEndOffsets(Map.of(PARTITION, 3L));
        consumer.schedulePollTask(() -> consumer.addRecord(new ConsumerRecord<>("state", 0, 2, null, null)));
        state.readToStableEnd();

        assertThat(applied).containsExactly(2L);
    }

    private void topicHas(long records) {
        consumer.updateBeginningOffsets(Map.of(PARTITION, 0L));
        consumer.updateEndOffsets(Map.of(PARTITION, records));
        LongStream.range(0, records)
                .forEach(offset -> consumer.schedulePollTask(
                        () -> consumer.addRecord(new ConsumerRecord<>("state", 0, offset, null, null))));
    }

    @Override
    public void apply(ConsumerRecord<byte[], byte[]> record) {
        applied.add(record.offset());
    }

    @Override
    public void clear() {
        applied.clear();
    }
}
