package io.ottla.connect.sink;

import io.ottla.connect.task.PluginTimer;
import io.ottla.connect.task.TaskScope;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Measures the records that a sink's consumer has yet to fetch, up to the high watermark.
 *
 * @param asker asks for end offsets
 * @param committedOnly whether the consumer itself knows only the last stable offsets
 */
record SinkLag(
        Consumer<byte[], byte[]> consumer,
        Consumer<byte[], byte[]> asker,
        boolean committedOnly,
        OpenTransactions transactions) {
    static final long UNKNOWN = -1;

    /** Unknown, because a partition has no leader. */
    static final long LEADERLESS = -2;

    /** The default of fetch.max.wait.ms. */
    private static final long SHORT_FETCH_MS = 500;

    /** Well below the time that a task has to stop. */
    private static final Duration TIMEOUT = Duration.ofMillis(SHORT_FETCH_MS + 1_000);

    /** A request for end offsets waits behind the pending fetch. Where that can take long, a second consumer asks, which never fetches. */
    static SinkLag of(TaskScope scope, Consumer<byte[], byte[]> consumer, Map<String, String> settings) {
        String fetchWaitMs = settings.get("fetch.max.wait.ms");
        boolean committedOnly =
                settings.getOrDefault("isolation.level", "").strip().equalsIgnoreCase("read_committed");
        if (!committedOnly && (fetchWaitMs == null || Long.parseLong(fetchWaitMs.strip()) <= SHORT_FETCH_MS)) {
            return new SinkLag(consumer, consumer, false, new OpenTransactions());
        }
        Map<String, String> own = new HashMap<>(settings);
        own.keySet().removeIf(name -> name.startsWith("group.") || name.equals("interceptor.classes"));
        own.put("enable.auto.commit", "false");
        own.put("isolation.level", "read_uncommitted");
        own.put("client.id", settings.get("client.id") + "-lag");
        Consumer<byte[], byte[]> asker =
                scope.connector().environment().clients().consumer(own);
        scope.control().atEnd(() -> asker.close(CloseOptions.timeout(Duration.ZERO)));
        return new SinkLag(consumer, asker, committedOnly, new OpenTransactions());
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
            Set<TopicPartition> paused = consumer.paused();
            Map<TopicPartition, Long> ends =
                    asker.endOffsets(arriving && !committedOnly ? paused : partitions, TIMEOUT);
            Map<TopicPartition, Long> withheld = new HashMap<>();
            long withheldRecords = 0;
            long total = 0;
            for (TopicPartition partition : partitions) {
                Long end = ends.get(partition);
                long lag = end == null
                        ? consumer.currentLag(partition).orElse(UNKNOWN)
                        : end - consumer.position(partition, TIMEOUT);
                if (lag < 0) {
                    return UNKNOWN;
                }
                total += lag;
                // A paused partition is not fetched, so the consumer's last stable offset is outdated.
                if (committedOnly
                        && lag > 0
                        && consumer.currentLag(partition).orElse(UNKNOWN) == 0
                        && !paused.contains(partition)) {
                    withheldRecords += lag;
                    withheld.put(partition, consumer.position(partition, TIMEOUT));
                }
            }
            transactions.waitsAt(withheld, withheldRecords, PluginTimer.nowMs());
            return total;
        } catch (TimeoutException unreachable) {
            return UNKNOWN;
        }
    }

    private boolean lacksLeader(String topic, Set<TopicPartition> partitions) {
        for (PartitionInfo known : consumer.partitionsFor(topic, TIMEOUT)) {
            Node leader = known.leader();
            if ((leader == null || leader.isEmpty())
                    && partitions.contains(new TopicPartition(topic, known.partition()))) {
                return true;
            }
        }
        return false;
    }
}
