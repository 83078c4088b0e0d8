package io.ottla.mirror.link.groups;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Decides which offsets of one group a link commits. */
public final class GroupOffsets {
    /** The metadata of an offset that a link has raised. The group's own commit replaces it. */
    private static final String RAISED = "raised by a link";

    private GroupOffsets() {}

    /** Drops the offsets that another link has raised, where the group has its own here. This cluster may have the records between. */
    static void dropRaised(
            Map<String, Map<TopicPartition, OffsetAndMetadata>> groups,
            Map<String, Map<TopicPartition, OffsetAndMetadata>> here) {
        groups.forEach((group, offsets) -> offsets.entrySet()
                .removeIf(offset -> offset.getValue().metadata().equals(RAISED)
                        && here.getOrDefault(group, Map.of()).get(offset.getKey()) != null));
    }

    /** The offsets in the given partitions, lowered to their ends. A lowered offset loses its epoch, which is of a later record. */
    public static Map<TopicPartition, OffsetAndMetadata> clamp(
            Map<TopicPartition, OffsetAndMetadata> offsets, Map<TopicPartition, Long> ends) {
        Map<TopicPartition, OffsetAndMetadata> clamped = new HashMap<>();
        offsets.forEach((partition, offset) -> {
            Long end = ends.get(partition);
            if (offset != null && end != null && end >= 0) {
                clamped.put(partition, offset.offset() <= end ? offset : new OffsetAndMetadata(end, offset.metadata()));
            }
        });
        return clamped;
    }

    /** Raises offsets to the starts of their mirrors, and returns their groups. A reset policy could skip the mirror's records too. */
    static Set<String> raise(
            Map<String, Map<TopicPartition, OffsetAndMetadata>> groups, Map<TopicPartition, Long> starts) {
        Set<String> raised = new TreeSet<>();
        groups.forEach((group, offsets) -> offsets.replaceAll((partition, offset) -> {
            long start = starts.getOrDefault(partition, 0L);
            if (offset.offset() >= start) {
                return offset;
            }
            raised.add(group);
            return new OffsetAndMetadata(start, RAISED);
        }));
        return raised;
    }

    /**
     * The wanted offsets that the target lacks. A group that reads ahead on the mirror, or was reset there for a replay, keeps its
     * position until it moves at the source.
     *
     * @param source the group's offsets at the source
     * @param previous what earlier rounds have copied, as far as they are known
     */
    static Map<TopicPartition, OffsetAndMetadata> changes(
            Map<TopicPartition, OffsetAndMetadata> source,
            Map<TopicPartition, Long> previous,
            Map<TopicPartition, OffsetAndMetadata> current,
            Map<TopicPartition, Long> ends) {
        Map<TopicPartition, OffsetAndMetadata> changes = new HashMap<>();
        clamp(source, ends).forEach((partition, offset) -> {
            OffsetAndMetadata here = current.get(partition);
            OffsetAndMetadata there = source.getOrDefault(partition, offset);
            boolean moved = previous.getOrDefault(partition, there.offset()) != there.offset();
            boolean readsAhead = here != null && here.offset() > there.offset() && !moved;
            boolean replays =
                    here != null && here.offset() < offset.offset() && previous.containsKey(partition) && !moved;
            if (!readsAhead && !replays && !offset.equals(here)) {
                changes.put(partition, offset);
            }
        });
        return changes;
    }
}
