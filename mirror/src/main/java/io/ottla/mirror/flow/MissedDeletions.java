package io.ottla.mirror.flow;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.jspecify.annotations.Nullable;

/**
 * Compaction removes a deletion after {@code delete.retention.ms}. A copy that has stood still for longer may never get it, and would
 * keep the deleted key for ever. Blocks.
 */
final class MissedDeletions implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(100);

    /** A task that looks for longer would lose its place in its group. */
    private static final Duration BUDGET = Duration.ofMinutes(1);

    private final Cluster source;
    private final Map<String, Long> retentionsMs = new HashMap<>();
    private final long deadlineNanos = System.nanoTime() + BUDGET.toNanos();
    private @Nullable Consumer<byte[], byte[]> consumer;

    MissedDeletions(Cluster source) {
        this.source = source;
    }

    /** Throws unless the copy may go on from this offset, which it has stored at this time. */
    void require(TopicPartition partition, long from, long end, long storedMs) {
        if (from >= end) {
            return;
        }
        long nowMs = System.currentTimeMillis();
        long retentionMs = retentionsMs.computeIfAbsent(partition.topic(), this::keepsDeletionsMs);
        if (nowMs - storedMs > retentionMs && hasOldGap(partition, from, end, nowMs - retentionMs)) {
            throw new KafkaException("the copy has stood still for longer than the source's delete.retention.ms,"
                    + " so it may keep deleted keys: delete the target topic, and the flow fills it again");
        }
    }

    private long keepsDeletionsMs(String topic) {
        try {
            Config config = source.config(topic);
            return config.get(TopicConfig.CLEANUP_POLICY_CONFIG).value().contains(TopicConfig.CLEANUP_POLICY_COMPACT)
                    ? Long.parseLong(
                            config.get(TopicConfig.DELETE_RETENTION_MS_CONFIG).value())
                    : Long.MAX_VALUE;
        } catch (TopicAuthorizationException mayNotAsk) {
            return Long.MAX_VALUE;
        }
    }

    /**
     * Whether offsets are missing among the records from before this time. One offset before a younger record is the marker of the last
     * transaction that was copied: a deletion goes only after a later record has ended its segment.
     */
    private boolean hasOldGap(TopicPartition partition, long from, long end, long youngFromMs) {
        Consumer<byte[], byte[]> reading = consumer();
        reading.assign(List.of(partition));
        reading.seek(partition, from);
        long expected = from;
        while (reading.position(partition) < end) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new KafkaException("the copy has stood still for longer than the source's delete.retention.ms,"
                        + " and the search for missed deletions has not ended");
            }
            for (ConsumerRecord<byte[], byte[]> record : reading.poll(POLL)) {
                if (record.timestamp() >= youngFromMs) {
                    return record.offset() - expected > 1;
                }
                if (record.offset() > expected++) {
                    return true;
                }
            }
        }
        return false;
    }

    /** It sees aborted records too, so that only markers look like gaps. */
    private Consumer<byte[], byte[]> consumer() {
        if (consumer == null) {
            consumer = source.consumer(Map.of("isolation.level", "read_uncommitted"));
        }
        return consumer;
    }

    @Override
    public void close() {
        if (consumer != null) {
            consumer.close();
        }
    }
}
