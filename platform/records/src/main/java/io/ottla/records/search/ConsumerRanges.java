package io.ottla.records.search;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;

/** Reads ranges of offsets through a Kafka consumer. */
record ConsumerRanges(Consumer<byte[], byte[]> consumer) implements RangeReader {
    private static final Duration POLL = Duration.ofMillis(100);

    @Override
    public Map<TopicPartition, Long> read(
            Map<TopicPartition, Range> ranges,
            Predicate<ConsumerRecord<byte[], byte[]>> visitor,
            BooleanSupplier timeIsOver) {
        Map<TopicPartition, Long> reached = new HashMap<>();
        Map<TopicPartition, Range> open = new HashMap<>(ranges);
        if (!consumer.assignment().containsAll(ranges.keySet())) {
            consumer.assign(ranges.keySet());
        }
        consumer.pause(consumer.assignment());
        consumer.resume(ranges.keySet());
        ranges.forEach((partition, range) -> {
            consumer.seek(partition, range.from());
            reached.put(partition, range.from());
        });
        while (!open.isEmpty() && !timeIsOver.getAsBoolean()) {
            ConsumerRecords<byte[], byte[]> batch = consumer.poll(POLL);
            open.entrySet().removeIf(entry -> {
                boolean ended = take(entry.getKey(), entry.getValue(), batch, visitor, reached);
                if (ended) {
                    consumer.pause(List.of(entry.getKey()));
                }
                return ended;
            });
        }
        return reached;
    }

    /** Returns whether the partition needs no more reading. */
    private boolean take(
            TopicPartition partition,
            Range range,
            ConsumerRecords<byte[], byte[]> batch,
            Predicate<ConsumerRecord<byte[], byte[]>> visitor,
            Map<TopicPartition, Long> reached) {
        for (ConsumerRecord<byte[], byte[]> record : batch.records(partition)) {
            if (record.offset() < range.until() && !visitor.test(record)) {
                reached.put(partition, record.offset());
                return true;
            }
        }
        // Transaction markers and compacted offsets advance the position without a record.
        long position = Math.min(consumer.position(partition), range.until());
        reached.put(partition, position);
        return position == range.until();
    }
}
