package io.ottla.admin.group;

import io.ottla.clients.KafkaResults;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.jspecify.annotations.Nullable;

/**
 * Where a group stands: its committed offsets, or the start offsets of a share group.
 *
 * @param shared whether it is a share group
 * @param shareLags the records that a share group has not finished, as far as the partitions' leaders have told
 */
public record GroupPositions(
        String group,
        boolean shared,
        Map<TopicPartition, OffsetAndMetadata> offsets,
        Map<TopicPartition, Long> shareLags) {
    /** Asks the cluster. A group that does not exist has no offsets. Blocks. */
    public static GroupPositions read(Admin admin, String group, boolean shared) {
        return shared
                ? ofShareGroup(group, admin.listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec())))
                : ofConsumers(group, admin.listConsumerGroupOffsets(group));
    }

    static GroupPositions ofConsumers(String group, ListConsumerGroupOffsetsResult asked) {
        Map<TopicPartition, OffsetAndMetadata> offsets =
                new HashMap<>(KafkaResults.result(asked.partitionsToOffsetAndMetadata(group)));
        offsets.values().removeIf(Objects::isNull);
        return new GroupPositions(group, false, offsets, Map.of());
    }

    static GroupPositions ofShareGroup(String group, ListShareGroupOffsetsResult asked) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        Map<TopicPartition, Long> lags = new HashMap<>();
        KafkaResults.result(asked.partitionsToOffsetInfo(group)).forEach((partition, info) -> {
            if (info != null && info.startOffset() >= 0) {
                offsets.put(partition, new OffsetAndMetadata(info.startOffset()));
                info.lag().ifPresent(lag -> lags.put(partition, lag));
            }
        });
        return new GroupPositions(group, true, offsets, lags);
    }

    /** The group's offset in a partition; null if it has none. */
    public @Nullable Long offset(TopicPartition partition) {
        OffsetAndMetadata found = offsets.get(partition);
        return found == null ? null : Long.valueOf(found.offset());
    }

    /** The offsets without their metadata. */
    public Map<TopicPartition, Long> numbers() {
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
        if (!set.isEmpty()) {
            KafkaResults.result(admin.alterConsumerGroupOffsets(group, set).all());
        }
        if (!deleted.isEmpty()) {
            KafkaResults.result(admin.deleteConsumerGroupOffsets(group, deleted).all());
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
            Map<TopicPartition, Long> starts = new HashMap<>();
            set.forEach((partition, offset) -> starts.put(partition, offset.offset()));
            KafkaResults.result(admin.alterShareGroupOffsets(group, starts).all());
        }
    }

    private static Set<String> topics(Set<TopicPartition> partitions) {
        return partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet());
    }
}
