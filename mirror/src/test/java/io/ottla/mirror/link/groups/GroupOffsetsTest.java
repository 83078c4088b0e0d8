package io.ottla.mirror.link.groups;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class GroupOffsetsTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);

    @Test
    void neverCommitsPastTheMirrorsEnd() {
        assertThat(GroupOffsets.clamp(at(10), Map.of(PARTITION, 10L))).isEqualTo(at(10));
        assertThat(GroupOffsets.clamp(at(11), Map.of(PARTITION, 10L)))
                .isEqualTo(Map.of(PARTITION, new OffsetAndMetadata(10, "note")));
        assertThat(GroupOffsets.clamp(at(10), Map.of())).isEmpty();
    }

    @Test
    void rewindsAGroupOnlyWhenItMovedAtTheSource() {
        Map<TopicPartition, Long> ends = Map.of(PARTITION, 10L);
        assertThat(GroupOffsets.changes(at(5), was(5), at(9), ends)).isEmpty();
        assertThat(GroupOffsets.changes(at(5), Map.of(), at(9), ends))
                .as("a new keeper")
                .isEmpty();
        assertThat(GroupOffsets.changes(at(2), was(5), at(9), ends)).isEqualTo(at(2));
        assertThat(GroupOffsets.changes(at(5), was(5), Map.of(), ends)).isEqualTo(at(5));
        assertThat(GroupOffsets.changes(at(12), was(12), at(12), ends))
                .as("a truncated mirror")
                .containsEntry(PARTITION, new OffsetAndMetadata(10, "note"));
    }

    private static Map<TopicPartition, Long> was(long offset) {
        return Map.of(PARTITION, offset);
    }

    private static Map<TopicPartition, OffsetAndMetadata> at(long offset) {
        return Map.of(PARTITION, new OffsetAndMetadata(offset, Optional.of(3), "note"));
    }
}
