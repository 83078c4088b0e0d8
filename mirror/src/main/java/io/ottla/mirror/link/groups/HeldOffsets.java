package io.ottla.mirror.link.groups;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Decides which offsets of groups a link may commit. A group may have turned its input into records of any other partition.
 * So offsets wait until the mirrors have everything that the source had when they were read (safety rule L16).
 */
final class HeldOffsets {
    private @Nullable Reading held;

    /**
     * The source at one moment.
     *
     * @param offsets by group
     * @param ends of all the link's partitions, read after the offsets; -1 if unknown
     */
    record Reading(
            long atMs, Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets, Map<TopicPartition, Long> ends) {}

    /** The offsets that were read at this time still wait for these partitions. */
    record Wait(long sinceMs, List<TopicPartition> partitions) {}

    /** What to commit now, and what the rest waits for. */
    record Release(Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets, Optional<Wait> waiting) {}

    /** {@code copied} has the mirrors' ends. It leaves out a mirror whose records are not the source's. */
    Release release(Reading fresh, Map<TopicPartition, Long> copied) {
        List<TopicPartition> behind = behind(fresh.ends(), fresh.ends(), copied);
        Reading earlier = held;
        if (behind.isEmpty()) {
            held = null;
            return new Release(fresh.offsets(), Optional.empty());
        }
        Map<String, Map<TopicPartition, OffsetAndMetadata>> released = new HashMap<>();
        Reading waiting = earlier;
        if (earlier == null || behind(earlier.ends(), fresh.ends(), copied).isEmpty()) {
            if (earlier != null) {
                // A group or an offset that the source has dropped meanwhile is not copied.
                earlier.offsets()
                        .forEach((group, offsets) -> put(
                                released,
                                group,
                                offsets,
                                fresh.offsets().getOrDefault(group, Map.of()).keySet()));
            }
            waiting = fresh;
        }
        held = requireNonNull(waiting);
        if (behind.size() == 1) {
            // A partition's own lag holds nothing back: its offsets are lowered to its end.
            fresh.offsets().forEach((group, offsets) -> put(released, group, offsets, behind));
            committed(released);
        }
        return new Release(
                released, Optional.of(new Wait(waiting.atMs(), behind(waiting.ends(), fresh.ends(), copied))));
    }

    /** These offsets were committed without waiting. Older ones must not follow them. */
    void committed(Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets) {
        Reading waiting = held;
        if (waiting != null && !waiting.offsets().isEmpty()) {
            Map<String, Map<TopicPartition, OffsetAndMetadata>> rest = new HashMap<>();
            waiting.offsets().forEach((group, older) -> {
                Set<TopicPartition> partitions = new HashSet<>(older.keySet());
                partitions.removeIf(partition -> {
                    OffsetAndMetadata done =
                            offsets.getOrDefault(group, Map.of()).get(partition);
                    return done != null
                            && done.offset()
                                    >= requireNonNull(older.get(partition)).offset();
                });
                put(rest, group, older, partitions);
            });
            held = new Reading(waiting.atMs(), rest, waiting.ends());
        }
    }

    /** The partitions that lack records below {@code then}. Records that the source no longer has, by {@code now}, are not waited for. */
    static List<TopicPartition> behind(
            Map<TopicPartition, Long> then, Map<TopicPartition, Long> now, Map<TopicPartition, Long> copied) {
        List<TopicPartition> behind = new ArrayList<>();
        now.forEach((partition, end) -> {
            long earlier = then.getOrDefault(partition, 0L);
            long due = earlier < 0 || end < 0 ? Math.max(earlier, end) : Math.min(earlier, end);
            if (due < 0 || Math.max(0, copied.getOrDefault(partition, 0L)) < due) {
                behind.add(partition);
            }
        });
        behind.sort(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition));
        return behind;
    }

    private static void put(
            Map<String, Map<TopicPartition, OffsetAndMetadata>> into,
            String group,
            Map<TopicPartition, OffsetAndMetadata> offsets,
            Collection<TopicPartition> partitions) {
        offsets.forEach((partition, offset) -> {
            if (partitions.contains(partition)) {
                into.computeIfAbsent(group, name -> new HashMap<>()).put(partition, offset);
            }
        });
    }
}
