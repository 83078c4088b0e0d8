package io.ottla.console.records;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** The start and end offsets of some partitions at one moment. It finds places within them. Blocks. */
public record LogRanges(OffsetLookup lookup, Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {

    /** The ranges up to the high watermarks. A partition whose leader does not answer is left out. */
    public static LogRanges of(OffsetLookup lookup, List<TopicPartition> partitions) {
        Map<TopicPartition, Long> ends = lookup.highWatermarks(partitions);
        return new LogRanges(
                lookup,
                OffsetLookup.offsets(lookup.all(ends.keySet(), OffsetSpec.earliest(), IsolationLevel.READ_UNCOMMITTED)),
                ends);
    }

    /** These ranges, each cut at its partition's first open transaction. */
    public LogRanges stable() {
        Map<TopicPartition, Long> stable =
                OffsetLookup.offsets(lookup.all(ends.keySet(), OffsetSpec.latest(), IsolationLevel.READ_COMMITTED));
        stable.replaceAll(this::clamp);
        return new LogRanges(lookup, starts, stable);
    }

    /** How many offsets lie between the ends and the given ones. */
    public long offsetsBefore(Map<TopicPartition, Long> offsets) {
        return offsets.entrySet().stream()
                .mapToLong(entry -> Math.max(0, entry.getValue() - end(entry.getKey())))
                .sum();
    }

    /** The numbers of the partitions that end before the given offsets. */
    public List<Integer> endingBefore(Map<TopicPartition, Long> offsets) {
        return offsets.entrySet().stream()
                .filter(entry -> end(entry.getKey()) < entry.getValue())
                .map(entry -> entry.getKey().partition())
                .sorted()
                .toList();
    }

    /** The offset after a partition's last record. */
    public long end(TopicPartition partition) {
        return ends.getOrDefault(partition, 0L);
    }

    /** The offset in the partition's range that is nearest to the given one. */
    public long clamp(TopicPartition partition, long offset) {
        return Math.max(starts.getOrDefault(partition, 0L), Math.min(offset, end(partition)));
    }

    /**
     * Each partition's offset at the {@code beginning}, the {@code end}, an {@code offset} or a {@code timestamp}. For a time it is only
     * a lower bound; see {@link RecordTimes}.
     */
    public Map<TopicPartition, Long> locate(String place, long at) {
        return switch (place) {
            case "end" -> each(this::end);
            case "offset" -> each(partition -> clamp(partition, at));
            case "timestamp" -> atTime(at);
            default -> each(partition -> clamp(partition, 0));
        };
    }

    /** Each partition's first record or transaction marker at or after a time; the offset is negative if there is none. */
    Map<TopicPartition, ListOffsetsResultInfo> firstAt(Collection<TopicPartition> partitions, long timeMs) {
        return lookup.all(partitions, OffsetSpec.forTimestamp(timeMs), IsolationLevel.READ_UNCOMMITTED);
    }

    long offsetOrEnd(TopicPartition partition, long found) {
        return found < 0 ? end(partition) : clamp(partition, found);
    }

    private Map<TopicPartition, Long> atTime(long timeMs) {
        Map<TopicPartition, Long> found = OffsetLookup.offsets(firstAt(ends.keySet(), timeMs));
        found.replaceAll(this::offsetOrEnd);
        return found;
    }

    private Map<TopicPartition, Long> each(ToLongFunction<TopicPartition> value) {
        Map<TopicPartition, Long> values = new HashMap<>();
        ends.keySet().forEach(partition -> values.put(partition, value.applyAsLong(partition)));
        return values;
    }
}
