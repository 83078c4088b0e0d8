package io.ottla.mirror.link.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.mirror.link.admin.MirrorTopic;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class CutRecordsTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);

    @Test
    void copiesACompactedPartitionAgainOnlyIfItHasATail() {
        var cuts = Map.of(PARTITION, new CommonEnd(100, 100, Optional.empty(), 5));
        assertThat(new CutRecords("orders", cuts, Map.of(), Map.of(PARTITION, 151L), Map.of(), true).arguments(9))
                .isEqualTo(Map.of("0.end.offset", "0"));
        assertThat(new CutRecords("orders", cuts, Map.of(), Map.of(PARTITION, 100L), Map.of(), true).arguments(9))
                .isEqualTo(Map.of("0.end.offset", "100", "0.synced.at.ms", "5"));
    }

    @Test
    void cutsAtTheLaterOfTwoFailovers() {
        var first = new MirrorTopic("orders", Map.of("0.end.offset", "100", "0.failover.epoch", "65536"));
        var second = new MirrorTopic("orders", Map.of("0.end.offset", "900", "0.failover.epoch", "131072"));
        assertThat(CommonEnd.of(PARTITION, first, Optional.of(second)).offset()).isEqualTo(900);
        assertThat(CommonEnd.of(PARTITION, second, Optional.of(first)).offset()).isEqualTo(900);
    }
}
