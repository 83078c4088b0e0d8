package io.ottla.streams.runtime.restore;

import io.ottla.streams.runtime.Brokers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/**
 * Compaction removes a deletion after {@code delete.retention.ms}. Files that have stood still for longer, while their topic went on,
 * would keep the deleted entry for ever.
 */
record MissedDeletions(Brokers brokers, boolean exactlyOnce) {
    /** A younger checkpoint is believed, so that a restart or a rebalance waits for no look-up. */
    private static final long BELIEVED_MS = Duration.ofMinutes(10).toMillis();

    private static final long DEFAULT_RETENTION_MS = Duration.ofDays(1).toMillis();

    /** A topic that may have lost deletions behind these positions, which are of this age. Blocks. */
    Optional<String> topicBehind(Map<TopicPartition, Long> positions, long ageMs) {
        if (ageMs < BELIEVED_MS) {
            return Optional.empty();
        }
        Map<String, Integer> counts = brokers.partitionCounts(
                positions.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet()));
        Map<TopicPartition, Long> read = new HashMap<>(positions);
        read.values().removeIf(next -> next == 0);
        read.keySet().removeIf(partition -> partition.partition() >= counts.getOrDefault(partition.topic(), 0));
        // The marker of the last commit lies behind the position.
        int markers = exactlyOnce ? 1 : 0;
        return Brokers.await(brokers.endOffsets(read.keySet(), new ListOffsetsOptions())).entrySet().stream()
                .filter(end -> end.getValue() > read.getOrDefault(end.getKey(), 0L) + markers)
                .map(end -> end.getKey().topic())
                .distinct()
                .filter(topic -> ageMs > keepsDeletionsMs(topic))
                .findAny();
    }

    private long keepsDeletionsMs(String topic) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        try {
            Config config = Brokers.await(
                            brokers.admin().describeConfigs(List.of(resource)).all())
                    .getOrDefault(resource, new Config(List.of()));
            return config.get(TopicConfig.CLEANUP_POLICY_CONFIG).value().contains(TopicConfig.CLEANUP_POLICY_COMPACT)
                    ? Long.parseLong(
                            config.get(TopicConfig.DELETE_RETENTION_MS_CONFIG).value())
                    : Long.MAX_VALUE;
        } catch (TopicAuthorizationException mayNotAsk) {
            // Another topic may have dropped old rows that only the files still have.
            return topic.startsWith(brokers.applicationId() + "-") ? DEFAULT_RETENTION_MS : Long.MAX_VALUE;
        }
    }
}
