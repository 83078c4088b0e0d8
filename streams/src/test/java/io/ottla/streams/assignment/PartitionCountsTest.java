package io.ottla.streams.assignment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.streams.errors.TopologyException;
import org.junit.jupiter.api.Test;

class PartitionCountsTest {
    @Test
    void aRepartitionTopicAdaptsToTheTopicThatItJoins() {
        assertThat(PartitionCounts.resolve(
                        Map.of("a", 5, "b", 3),
                        Set.of("r"),
                        List.of(new PartitionCounts.Stage(Set.of("a"), Set.of("r"))),
                        List.of(Set.of("r", "b")),
                        Map.of()))
                .containsEntry("r", 3);
    }

    @Test
    void joinedInputsWithDifferentCountsAreRefused() {
        assertThatThrownBy(() -> PartitionCounts.resolve(
                        Map.of("a", 5, "b", 3), Set.of(), List.of(), List.of(Set.of("a", "b")), Map.of()))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("{a=5, b=3}");
    }
}
