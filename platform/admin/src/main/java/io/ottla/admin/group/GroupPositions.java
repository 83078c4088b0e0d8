package io.ottla.admin.group;

import io.ottla.clients.KafkaResults;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.jspecify.annotations.Nullable;

/**
 * Where a group stands: its committed offsets, or the start offsets of a share group.
 *
 * @param shared whether it is a share group
 * @param shareLags the records that a share group has not finished, as far as the partitions' leaders have told
 * @param unset the partitions that the answer names without an offset
 */
public record GroupPositions(
        String group,
        boolean shared,
        Map<TopicPartition, OffsetAndMetadata> offsets,
        Map<TopicPartition, Long> shareLags,
        Set<TopicPartition> unset) {
    /** Asks the cluster. A group that does not exist has no offsets. Blocks. */
    public static GroupPositions read(Admin admin, String group, boolean shared) {
        return KafkaResults.result(ask(admin, group, shared));
    }

    /** Like {@link #read}, but does not block. */
    public static KafkaFuture<GroupPositions> ask(Admin admin, String group, boolean shared) {
        return Objects.requireNonNull(
                new PositionQuery(admin).ask(List.of(group), shared).get(group));
    }

    /** Sets offsets of a group, or start offsets of a share group. */
    public static KafkaFuture<Void> commit(
            Admin admin, String group, boolean shared, Map<TopicPartition, OffsetAndMetadata> offsets) {
        return shared
                ? admin.alterShareGroupOffsets(group, numbers(offsets)).all()
                : admin.alterConsumerGroupOffsets(group, offsets).all();
    }

    /** Whether a commit has failed because the group has members. */
    public static boolean hasMembers(KafkaException failure) {
        return failure instanceof UnknownMemberIdException || failure instanceof GroupNotEmptyException;
    }

    /** The group's offset in a partition; null if it has none. */
    public @Nullable Long offset(TopicPartition partition) {
        OffsetAndMetadata found = offsets.get(partition);
        return found == null ? null : Long.valueOf(found.offset());
    }

    /** The partitions that the answer names, with or without an offset. */
    public Set<TopicPartition> named() {
        Set<TopicPartition> named = new HashSet<>(unset);
        named.addAll(offsets.keySet());
        return named;
    }

    /** The offsets without their metadata. */
    public Map<TopicPartition, Long> numbers() {
        return numbers(offsets);
    }

    private static Map<TopicPartition, Long> numbers(Map<TopicPartition, OffsetAndMetadata> offsets) {
        return offsets.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().offset()));
    }

    /** The group's place in a partition with this range. */
    public PartitionLag place(TopicPartition partition, @Nullable Long start, @Nullable Long end) {
        return new PartitionLag(offset(partition), start, end, shareLags.get(partition));
    }

    /**
     * Sets some offsets and deletes others. A share group forgets what it has acknowledged in those partitions. Blocks.
     *
     * @throws InvalidRequestException if only a part of a share group's offsets in a topic would be deleted
     */
    public void change(Admin admin, Map<TopicPartition, OffsetAndMetadata> set, Set<TopicPartition> deleted) {
        if (shared) {
            changeShared(admin, set, deleted);
            return;
        }
        // The deletion needs a further right. It goes first, so that its refusal leaves everything as it was.
        if (!deleted.isEmpty()) {
            KafkaResults.result(admin.deleteConsumerGroupOffsets(group, deleted).all());
        }
        if (!set.isEmpty()) {
            KafkaResults.result(commit(admin, group, false, set));
        }
    }

    /** Refuses a change as {@link #change} would. */
    public void check(Set<TopicPartition> set, Set<TopicPartition> deleted) {
        Set<String> topics = topics(deleted);
        for (TopicPartition partition : offsets.keySet()) {
            if (shared
                    && topics.contains(partition.topic())
                    && !deleted.contains(partition)
                    && !set.contains(partition)) {
                throw new InvalidRequestException(
                        "a share group's offsets can only be deleted for a whole topic, and it also has one in "
                                + partition);
            }
        }
    }

    private void changeShared(Admin admin, Map<TopicPartition, OffsetAndMetadata> set, Set<TopicPartition> deleted) {
        check(set.keySet(), deleted);
        Set<TopicPartition> existing =
                deleted.stream().filter(offsets::containsKey).collect(Collectors.toSet());
        if (!existing.isEmpty()) {
            KafkaResults.result(
                    admin.deleteShareGroupOffsets(group, topics(existing)).all());
        }
        if (!set.isEmpty()) {
            KafkaResults.result(commit(admin, group, true, set));
        }
    }

    private static Set<String> topics(Set<TopicPartition> partitions) {
        return partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet());
    }
}
