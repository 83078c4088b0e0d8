package io.ottla.http.rest.search;

import io.ottla.clients.read.RecordReader;
import io.ottla.limits.fairness.LimitRefusals;
import io.ottla.limits.heap.ReadMemory;
import io.ottla.records.search.Range;
import io.ottla.records.search.RangeReader;
import io.ottla.web.endpoint.HttpError;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Reads ranges of offsets for one call. The call counts with its largest record until it is closed. */
public final class BoundedRanges implements RangeReader, AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(100);

    private final RecordReader reader;
    private final ReadMemory.Account memory;
    private boolean lacksMemory;

    /** It borrows the reader, and closes the account. */
    public BoundedRanges(RecordReader reader, ReadMemory.Account memory) {
        this.reader = reader;
        this.memory = memory;
    }

    @Override
    public Map<TopicPartition, Long> read(
            Map<TopicPartition, Range> ranges,
            Predicate<ConsumerRecord<byte[], byte[]>> visitor,
            BooleanSupplier timeIsOver) {
        Map<TopicPartition, Long> reached = new HashMap<>();
        Map<TopicPartition, Range> open = new HashMap<>(ranges);
        reader.remove(reader.partitions());
        ranges.forEach((partition, range) -> {
            reader.seek(partition, range.from(), range.until());
            reached.put(partition, range.from());
        });
        while (!open.isEmpty() && !timeIsOver.getAsBoolean()) {
            for (ConsumerRecord<byte[], byte[]> record : reader.poll(POLL, this::admits)) {
                TopicPartition partition = new TopicPartition(record.topic(), record.partition());
                // A log that was cut may move the reader back.
                if (open.containsKey(partition)
                        && record.offset() >= reached.getOrDefault(partition, 0L)
                        && !visitor.test(record)) {
                    reached.put(partition, record.offset());
                    open.remove(partition);
                    reader.remove(List.of(partition));
                }
            }
            // Transaction markers and compacted offsets advance the position without a record.
            open.entrySet().removeIf(entry -> {
                long until = entry.getValue().until();
                return reached.merge(entry.getKey(), Math.min(reader.position(entry.getKey()), until), Math::max)
                        == until;
            });
        }
        return reached;
    }

    private boolean admits(long bytes) {
        lacksMemory = !memory.tryHold(ReadMemory.COPIES * bytes);
        return !lacksMemory;
    }

    /** Why nothing was read in time: a limit of the caller, or else {@code unanswered}. */
    public HttpError whyNothing(String unanswered) {
        if (lacksMemory) {
            LimitRefusals.READ_MEMORY.add();
            return HttpError.of(
                    503, "The next record is large, and other readers fill ottla.rest.consumer.heap.percent; retry");
        }
        if (reader.isThrottled()) {
            LimitRefusals.HTTP_QUOTA.add();
            return HttpError.of(429, "You have read more than your quota consumer_byte_rate allows; retry later");
        }
        return HttpError.of(503, unanswered);
    }

    @Override
    public void close() {
        reader.remove(reader.partitions());
        memory.close();
    }
}
