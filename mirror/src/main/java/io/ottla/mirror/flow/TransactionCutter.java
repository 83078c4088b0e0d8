package io.ottla.mirror.flow;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Cuts the records that were read into transactions. A record that the target may refuse gets a transaction without other
 * partitions. After a refusal these have 1, 2, 4 and so on records, so that the bad one soon fails alone.
 */
final class TransactionCutter {
    private final Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> left;
    private final ToLongFunction<TopicPartition> limitBytes;
    private final Map<TopicPartition, Long> suspects = new HashMap<>();
    private int window = 1;

    /** {@code limitBytes} gives the size from which a record of a partition may be too large for its copy. */
    TransactionCutter(
            Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> records,
            ToLongFunction<TopicPartition> limitBytes) {
        left = new LinkedHashMap<>(records);
        this.limitBytes = limitBytes;
    }

    boolean isDone() {
        return left.isEmpty();
    }

    /** The record at this offset, or a later one, was refused. */
    void suspect(TopicPartition partition, long offset) {
        suspects.put(partition, offset);
        window = 1;
    }

    /** The next transaction. It exceeds the budget by at most one record for each partition. */
    Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> next(long budgetBytes) {
        long total = left.values().stream()
                .flatMap(List::stream)
                .mapToLong(SourceReader::weight)
                .sum();
        long share = total <= budgetBytes ? total : budgetBytes / left.size();
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> shared = new HashMap<>();
        left.forEach((partition, records) -> {
            int count = count(partition, records, share, suspects.getOrDefault(partition, Long.MAX_VALUE));
            if (count > 0) {
                shared.put(partition, records.subList(0, count));
            }
        });
        if (!shared.isEmpty()) {
            return shared;
        }
        var first = left.entrySet().iterator().next();
        int count = Math.min(window, count(first.getKey(), first.getValue(), budgetBytes, Long.MAX_VALUE));
        window = Math.max(1, 2 * count);
        return Map.of(first.getKey(), first.getValue().subList(0, Math.max(1, count)));
    }

    private int count(
            TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records, long budgetBytes, long before) {
        long limit = limitBytes.applyAsLong(partition);
        long bytes = 0;
        int count = 0;
        for (ConsumerRecord<byte[], byte[]> record : records) {
            long weight = SourceReader.weight(record);
            if (record.offset() >= before || weight > limit || (count > 0 && bytes >= budgetBytes)) {
                break;
            }
            bytes += weight;
            count++;
        }
        return count;
    }

    void written(Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> transaction) {
        transaction.forEach((partition, records) -> left.computeIfPresent(
                partition,
                (same, all) -> all.size() == records.size() ? null : all.subList(records.size(), all.size())));
    }

    void drop(TopicPartition partition) {
        left.remove(partition);
    }
}
