package io.ottla.mirror.link.groups;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.clients.ClusterClients;
import io.ottla.mirror.job.EpochEnd;
import io.ottla.mirror.link.admin.LinkAdmin;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Lowers a group's offset that lies beyond the end of its leader epoch (KIP-320). The source has lost the records that such a
 * group read, and has written others at their offsets. Blocks.
 */
record LostOffsets(LinkAdmin source, ClusterClients target) {
    private static final int TIMEOUT_MS = 5_000;

    /**
     * Changes only offsets beyond the mirrors' {@code ends}. The others keep their epochs, so their consumers notice the loss
     * as they would at the source.
     */
    void lower(Collection<Map<TopicPartition, OffsetAndMetadata>> groups, Map<TopicPartition, Long> ends) {
        Map<Integer, Set<TopicPartition>> byEpoch = new TreeMap<>();
        groups.forEach(offsets -> offsets.forEach((partition, offset) -> offset.leaderEpoch()
                .filter(epoch -> offset.offset() > ends.getOrDefault(partition, Long.MAX_VALUE))
                .ifPresent(epoch -> byEpoch.computeIfAbsent(epoch, number -> new HashSet<>())
                        .add(partition))));
        Map<TopicPartition, Integer> current =
                currentEpochs(byEpoch.values().stream().flatMap(Set::stream).collect(Collectors.toSet()));
        byEpoch.forEach((epoch, partitions) -> partitions.removeIf(each -> epoch >= current.getOrDefault(each, -1)));
        byEpoch.values().removeIf(Set::isEmpty);
        if (byEpoch.isEmpty()) {
            return;
        }
        Map<String, Object> settings = Map.of("auto.offset.reset", "none", "default.api.timeout.ms", TIMEOUT_MS);
        try (var consumer = target.consumer("ottla-link-epochs", settings)) {
            byEpoch.forEach((epoch, partitions) -> {
                for (TopicPartition partition : partitions) {
                    long copied = ends.getOrDefault(partition, 0L);
                    EpochEnd.of(consumer, partition, epoch)
                            .filter(end -> end.offset() < copied)
                            .ifPresent(end -> groups.forEach(offsets -> offsets.computeIfPresent(
                                    partition,
                                    (same, offset) ->
                                            offset.offset() > copied ? lowered(offset, epoch, end) : offset)));
                }
            });
        }
    }

    private static OffsetAndMetadata lowered(OffsetAndMetadata offset, int epoch, OffsetAndMetadata end) {
        return offset.leaderEpoch().equals(Optional.of(epoch))
                ? new OffsetAndMetadata(end.offset(), end.leaderEpoch(), offset.metadata())
                : offset;
    }

    private Map<TopicPartition, Integer> currentEpochs(Set<TopicPartition> partitions) {
        Map<TopicPartition, Integer> epochs = new HashMap<>();
        if (!partitions.isEmpty()) {
            var request = partitions.stream().collect(Collectors.toMap(each -> each, each -> OffsetSpec.latest()));
            result(source.admin().listOffsets(request).all())
                    .forEach((partition, end) -> end.leaderEpoch().ifPresent(epoch -> epochs.put(partition, epoch)));
        }
        return epochs;
    }
}
