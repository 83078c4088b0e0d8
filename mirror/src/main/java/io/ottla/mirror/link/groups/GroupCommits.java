package io.ottla.mirror.link.groups;

import static java.util.Objects.requireNonNull;

import io.ottla.admin.group.GroupPositions;
import io.ottla.mirror.link.admin.Answers;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Decides what a link commits in one round, and what the answers mean. All maps are by group. */
final class GroupCommits {
    private final Map<String, Map<TopicPartition, OffsetAndMetadata>> wanted;
    private final CopiedOffsets previous;
    private final Map<String, Map<TopicPartition, OffsetAndMetadata>> current;
    private final Map<TopicPartition, Long> ends;
    private final Map<String, Map<TopicPartition, OffsetAndMetadata>> changes = new HashMap<>();
    private final Map<String, Set<TopicPartition>> refused = new TreeMap<>();
    private final Map<String, Set<String>> ahead = new TreeMap<>();
    private final Map<String, Set<String>> behind = new TreeMap<>();
    private final Map<String, KafkaException> failures = new TreeMap<>();

    /** {@code current} has the groups' offsets here, and {@code ends} those of the mirrors. */
    GroupCommits(
            Map<String, Map<TopicPartition, OffsetAndMetadata>> wanted,
            CopiedOffsets previous,
            Answers<String, Map<TopicPartition, OffsetAndMetadata>> current,
            Map<TopicPartition, Long> ends) {
        this.wanted = wanted;
        this.previous = previous;
        this.ends = ends;
        this.current = current.values();
        current.values().forEach((group, here) -> {
            var offsets = requireNonNull(wanted.get(group));
            changes.put(group, GroupOffsets.changes(offsets, previous.of(group, offsets.keySet()), here, ends));
            offsets.forEach((partition, offset) -> {
                OffsetAndMetadata own = here.get(partition);
                if (own == null || changes.getOrDefault(group, Map.of()).containsKey(partition)) {
                    return;
                }
                if (own.offset() > offset.offset()) {
                    ahead.computeIfAbsent(partition.topic(), topic -> new TreeSet<>())
                            .add(group);
                } else if (own.offset() < Math.min(offset.offset(), ends.getOrDefault(partition, 0L))) {
                    behind.computeIfAbsent(partition.topic(), topic -> new TreeSet<>())
                            .add(group);
                }
            });
        });
        changes.values().removeIf(Map::isEmpty);
        failures.putAll(current.failures());
    }

    Map<String, Map<TopicPartition, OffsetAndMetadata>> changes() {
        return changes;
    }

    /** The offsets that are here already. Kafka and Ottla count an offset's age from its last commit. */
    Map<String, Map<TopicPartition, OffsetAndMetadata>> unchanged() {
        Map<String, Map<TopicPartition, OffsetAndMetadata>> same = new HashMap<>();
        current.forEach((group, here) -> requireNonNull(wanted.get(group)).forEach((partition, offset) -> {
            if (offset.equals(here.get(partition))) {
                same.computeIfAbsent(group, name -> new HashMap<>()).put(partition, offset);
            }
        }));
        return same;
    }

    /** By topic, the groups that keep a higher offset here than they have at the source. */
    Map<String, Set<String>> ahead() {
        return ahead;
    }

    /** By topic, the groups that keep a lower offset here than the link has copied. */
    Map<String, Set<String>> behind() {
        return behind;
    }

    /** The commit of a group's changes has failed. */
    void failed(String group, KafkaException failure) {
        if (GroupPositions.hasMembers(failure)) {
            refused.put(group, new HashSet<>(requireNonNull(changes.get(group)).keySet()));
        } else {
            failures.put(group, failure);
        }
    }

    /** The groups that took no offsets, because they have members here. */
    Set<String> withMembers() {
        return refused.keySet();
    }

    /**
     * A group with members here owns its offsets in the topics that they read.
     *
     * @param mayBeDead whether its members may be dead, so that it must have reached the source's offsets. That holds once those
     *     offsets are final, and always for a queue, which a forgotten lease keeps in use
     */
    void membersRead(String group, Collection<String> topics, boolean mayBeDead) {
        requireNonNull(refused.get(group))
                .removeIf(
                        partition -> topics.contains(partition.topic()) && !(mayBeDead && isBehind(group, partition)));
    }

    private boolean isBehind(String group, TopicPartition partition) {
        OffsetAndMetadata own = current.getOrDefault(group, Map.of()).get(partition);
        OffsetAndMetadata due = changes.getOrDefault(group, Map.of()).get(partition);
        return own == null || own.offset() < requireNonNull(due).offset();
    }

    /** For each topic, the groups that lack its offsets because of their members. */
    Map<String, Set<String>> refusedByTopic() {
        Map<String, Set<String>> byTopic = new TreeMap<>();
        refused.forEach((group, partitions) ->
                partitions.forEach(partition -> byTopic.computeIfAbsent(partition.topic(), topic -> new TreeSet<>())
                        .add(group)));
        return byTopic;
    }

    /** The groups whose offsets could not be read or committed for another reason. */
    Map<String, KafkaException> failures() {
        return failures;
    }

    /** Notes what was copied, or needs no commit. An offset that has not arrived must not look like a reset here later. */
    void remember() {
        wanted.forEach((group, offsets) -> offsets.forEach((partition, offset) -> {
            // Without the saved offsets, a group that seems to read ahead may have been reset.
            OffsetAndMetadata due = changes.getOrDefault(group, Map.of()).get(partition);
            boolean judged = previous.isLoaded() || due != null;
            boolean lacking = refused.containsKey(group)
                    && due != null
                    && (requireNonNull(refused.get(group)).contains(partition) || isBehind(group, partition));
            if (judged && !failures.containsKey(group) && !lacking) {
                previous.put(group, partition, due == null ? arrived(group, partition, offset) : due.offset());
            }
        }));
    }

    /** Without a commit, an offset past the mirror's end has arrived only as far as the group stands here. */
    private long arrived(String group, TopicPartition partition, OffsetAndMetadata offset) {
        OffsetAndMetadata own = current.getOrDefault(group, Map.of()).get(partition);
        long end = ends.getOrDefault(partition, Long.MAX_VALUE);
        return own != null && own.offset() == end ? Math.min(end, offset.offset()) : offset.offset();
    }
}
