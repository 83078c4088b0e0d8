package io.ottla.connect.sink;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** Measures the records that a sink's consumer has yet to fetch. */
record SinkLag(Consumer<byte[], byte[]> consumer, Duration timeout) {
    static final long UNKNOWN = -1;

    /** Unknown, because a partition has no leader. */
    static final long LEADERLESS = -2;

    /** A request for end offsets waits behind the fetch that is pending on its connection. */
    static SinkLag of(Consumer<byte[], byte[]> consumer, Map<String, String> settings) {
        long fetchWaitMs =
                Long.parseLong(settings.getOrDefault("fetch.max.wait.ms", "500").strip());
        return new SinkLag(consumer, Duration.ofMillis(fetchWaitMs + 1_000));
    }

    /**
     * Fetches carry the end offsets. The consumer keeps the last ones while fetches fail or a partition is paused, so they
     * count only while records are arriving.
     */
    long measure(Set<TopicPartition> partitions, boolean arriving) {
        try {
            if (partitions.stream()
                    .map(TopicPartition::topic)
                    .distinct()
                    .anyMatch(topic -> lacksLeader(topic, partitions))) {
                return LEADERLESS;
            }
            Map<TopicPartition, Long> ends = consumer.endOffsets(arriving ? consumer.paused() : partitions, timeout);
            long total = 0;
            for (TopicPartition partition : partitions) {
                Long end = ends.get(partition);
                long lag = end == null
                        ? consumer.currentLag(partition).orElse(UNKNOWN)
                        : end - consumer.position(partition, timeout);
                if (lag < 0) {
                    return UNKNOWN;
                }
                total += lag;
            }
            return total;
        } catch (TimeoutException unreachable) {
            return UNKNOWN;
        }
    }

    private boolean lacksLeader(String topic, Set<TopicPartition> partitions) {
        for (PartitionInfo known : consumer.partitionsFor(topic, timeout)) {
            Node leader = known.leader();
            if ((leader == null || leader.isEmpty())
                    && partitions.contains(new TopicPartition(topic, known.partition()))) {
                return true;
            }
        }
        return false;
    }
}
