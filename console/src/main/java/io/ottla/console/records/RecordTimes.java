package io.ottla.console.records;

import io.ottla.http.rest.search.BoundedRanges;
import io.ottla.records.search.Range;
import io.ottla.records.search.TimeSearch;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** Finds each partition's first committed record at or after a time. Blocks. */
final class RecordTimes {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private RecordTimes() {}

    /**
     * The ranges up to those records. A partition keeps its end if an open transaction may hide its record.
     *
     * @param known offsets before which an earlier step has found no such record
     */
    static LogRanges before(BoundedRanges reader, LogRanges logs, long timeMs, Cursor known) {
        Map<TopicPartition, Long> bounds = logs.locate("timestamp", timeMs);
        bounds.replaceAll((partition, bound) -> logs.clamp(partition, Math.max(bound, known.at(partition, 0))));
        return new LogRanges(logs.lookup(), logs.starts(), find(reader, logs, bounds, timeMs));
    }

    /** The offsets of those records, in the partitions that the cursor lacks. */
    static Map<TopicPartition, Long> starts(BoundedRanges reader, LogRanges logs, long timeMs, Cursor cursor) {
        Map<TopicPartition, Long> bounds = logs.locate("timestamp", timeMs);
        bounds.keySet().removeIf(partition -> cursor.offsets().containsKey(partition.partition()));
        return find(reader, logs, bounds, timeMs);
    }

    private static Map<TopicPartition, Long> find(
            BoundedRanges reader, LogRanges logs, Map<TopicPartition, Long> bounds, long timeMs) {
        LogRanges stable = logs.stable();
        Map<TopicPartition, Range> ranges = new HashMap<>();
        Map<TopicPartition, Long> places = new HashMap<>(bounds);
        bounds.forEach((partition, bound) -> {
            if (bound < stable.end(partition)) {
                ranges.put(partition, new Range(bound, stable.end(partition)));
                places.put(partition, logs.end(partition));
            }
        });
        TimeSearch search = new TimeSearch(reader, ranges, timeMs);
        long began = System.nanoTime();
        search.advance(() -> System.nanoTime() - began > LIMIT.toNanos());
        if (!search.isDone()) {
            throw reader.whyNothing("The first record at that time was not found in " + LIMIT.toSeconds()
                    + " s; choose one partition or an offset, or use ottla tail");
        }
        places.putAll(search.found());
        return places;
    }
}
