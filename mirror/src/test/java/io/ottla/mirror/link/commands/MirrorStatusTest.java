package io.ottla.mirror.link.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.mirror.link.admin.MirrorTopic;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class MirrorStatusTest {
    @Test
    void anUnreachableSourceGivesALowerBoundOfTheLoss() {
        MirrorTopic topic = new MirrorTopic(
                "orders",
                Map.of(
                        "state",
                        "MIRRORING",
                        "partitions",
                        "1",
                        "0.state",
                        "SOURCE_LOST",
                        "0.reason",
                        "timed out",
                        "0.source.end.offset",
                        "12"));
        MirrorStatus status = new MirrorStatus(
                topic,
                false,
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                Map.of(),
                Map.of(new TopicPartition("orders", 0), 7L));
        assertThat(status.totalLag()).isEqualTo(5);
        assertThat(status.isExact()).isFalse();
        assertThat(status.sourceAnswers()).isFalse();
        assertThat(status.confluentState()).isEqualTo("SOURCE_UNAVAILABLE");
        assertThat(status.reason()).isEqualTo("timed out");
    }
}
