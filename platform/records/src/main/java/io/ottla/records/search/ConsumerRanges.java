package io.ottla.records.search;

import io.ottla.limits.heap.HeapShare;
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

/**
 * Reads ranges of offsets through a Kafka consumer. It keeps what a poll has brought beyond a range for the read that goes on there,
 * because a seek back makes the consumer drop its whole fetch.
 */
final class ConsumerRanges implements RangeReader {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final long MAX_KEPT_BYTES = 4 * HeapShare.ONE_SEARCH_STEP.bytes();

    private final Consumer<byte[], byte[]> consumer;
    private final Map<TopicPartition, Polled> kept = new HashMap<>();
    private long keptBytes;

    /** All records in {@code [from, until)}. Transaction markers and compacted offsets have none. */
    private record Polled(long from, long until, List<ConsumerRecord<byte[], byte[]>> records) {
        long bytes() {
            return records.stream().mapToLong(Lane::size).sum();
        }
    }

    ConsumerRanges(Consumer<byte[], byte[]> consumer) {
        this.consumer = consumer;
    }

    @Override
    public Map<TopicPartition, Long> read(
            Map<TopicPartition, Range> ranges,
            Predicate<ConsumerRecord<byte[], byte[]>> visitor,
            BooleanSupplier timeIsOver) {
        Map<TopicPartition, Long> reached = new HashMap<>();
        Map<TopicPartition, Range> open = new HashMap<>();
        if (!consumer.assignment().containsAll(ranges.keySet())) {
            consumer.assign(ranges.keySet());
        }
        ranges.forEach((partition, range) -> {
            Polled first = takeKept(partition, range.from());
            consumer.seek(partition, first.until());
            if (!take(partition, range, first, visitor, reached)) {
                open.put(partition, range);
            }
        });
        consumer.pause(consumer.assignment());
        consumer.resume(open.keySet());
        while (!open.isEmpty() && !timeIsOver.getAsBoolean()) {
            ConsumerRecords<byte[], byte[]> batch = consumer.poll(POLL);
            open.entrySet().removeIf(entry -> {
                TopicPartition partition = entry.getKey();
                Polled polled =
                        new Polled(entry.getValue().from(), consumer.position(partition), batch.records(partition));
                boolean ended = take(partition, entry.getValue(), polled, visitor, reached);
                if (ended) {
                    consumer.pause(List.of(partition));
                }
                return ended;
            });
        }
        return reached;
    }

    private Polled takeKept(TopicPartition partition, long from) {
        Polled polled = kept.remove(partition);
        keptBytes -= polled == null ? 0 : polled.bytes();
        return polled != null && polled.from() == from ? polled : new Polled(from, from, List.of());
    }

    /** Returns whether the partition needs no more reading. */
    private boolean take(
            TopicPartition partition,
            Range range,
            Polled polled,
            Predicate<ConsumerRecord<byte[], byte[]>> visitor,
            Map<TopicPartition, Long> reached) {
        List<ConsumerRecord<byte[], byte[]>> records = polled.records();
        for (int index = 0; index < records.size(); index++) {
            ConsumerRecord<byte[], byte[]> record = records.get(index);
            if (record.offset() >= range.until() || !visitor.test(record)) {
                long end = Math.min(record.offset(), range.until());
                reached.put(partition, end);
                keep(partition, new Polled(end, polled.until(), List.copyOf(records.subList(index, records.size()))));
                return true;
            }
        }
        reached.put(partition, Math.min(polled.until(), range.until()));
        return polled.until() >= range.until();
    }

    private void keep(TopicPartition partition, Polled rest) {
        long bytes = rest.bytes();
        if (keptBytes + bytes <= MAX_KEPT_BYTES) {
            keptBytes += bytes;
            kept.put(partition, rest);
        }
    }
}
