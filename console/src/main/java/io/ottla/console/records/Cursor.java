package io.ottla.console.records;

import io.ottla.records.search.Range;
import io.ottla.web.endpoint.HttpError;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** An offset for each of some partitions, as a URL carries it. */
public record Cursor(Map<Integer, Long> offsets) {
    /** Parses what {@link #text} wrote. */
    public static Cursor parse(String text) {
        Map<Integer, Long> offsets = new HashMap<>();
        for (String entry : text.isEmpty() ? new String[0] : text.split(",")) {
            if (!entry.matches("\\d{1,9}:\\d{1,18}")) {
                throw HttpError.of(400, "The cursor must list partitions and offsets, such as 0:15,1:20");
            }
            String[] halves = entry.split(":");
            offsets.put(Integer.valueOf(halves[0]), Long.valueOf(halves[1]));
        }
        return new Cursor(offsets);
    }

    long at(TopicPartition partition, long fallback) {
        return offsets.getOrDefault(partition.partition(), fallback);
    }

    /** With new offsets. A partition without one, because it is offline, keeps its place. */
    Cursor with(Map<TopicPartition, Range> ranges, ToLongFunction<Range> offset) {
        Map<Integer, Long> next = new HashMap<>(offsets);
        ranges.forEach((partition, range) -> next.put(partition.partition(), offset.applyAsLong(range)));
        return new Cursor(next);
    }

    String text() {
        return new TreeMap<>(offsets)
                .entrySet().stream()
                        .map(entry -> entry.getKey() + ":" + entry.getValue())
                        .collect(Collectors.joining(","));
    }
}
