package io.ottla.records.search;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds each partition's first record at or after a time. A broker's lookup by time only tells where to begin: it also stops at an
 * aborted record, and at a transaction marker, which has the wall clock's time. Blocks; for one thread.
 */
public final class TimeSearch {
    private final RangeReader reader;
    private final long timeMs;
    private final Map<TopicPartition, Range> open;
    private final Map<TopicPartition, Long> found = new HashMap<>();

    /** Each range begins at the offset that the broker has named for the time. */
    public TimeSearch(RangeReader reader, Map<TopicPartition, Range> ranges, long timeMs) {
        this.reader = reader;
        this.timeMs = timeMs;
        open = new HashMap<>(ranges);
        open.values().removeIf(range -> range.from() >= range.until());
    }

    /** Reads until it is done or the time is over. Returns whether it got further. */
    public boolean advance(BooleanSupplier timeIsOver) {
        Map<TopicPartition, Range> before = Map.copyOf(open);
        Map<TopicPartition, Long> reached = reader.read(
                before,
                record -> {
                    if (record.timestamp() >= timeMs) {
                        found.put(new TopicPartition(record.topic(), record.partition()), record.offset());
                    }
                    return record.timestamp() < timeMs;
                },
                timeIsOver);
        open.replaceAll((partition, range) -> new Range(reached.getOrDefault(partition, range.from()), range.until()));
        open.keySet().removeAll(found.keySet());
        open.values().removeIf(range -> range.from() >= range.until());
        return !open.equals(before);
    }

    /** Whether each partition has given such a record, or was read to its end. */
    public boolean isDone() {
        return open.isEmpty();
    }

    /** The offsets of those records. A partition without one is absent. */
    public Map<TopicPartition, Long> found() {
        return Map.copyOf(found);
    }

    /** The partitions that are still searched. */
    public List<TopicPartition> unfinished() {
        return List.copyOf(open.keySet());
    }
}
