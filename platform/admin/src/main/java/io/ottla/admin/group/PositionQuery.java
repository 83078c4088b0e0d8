package io.ottla.admin.group;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Asks for the positions of many groups in one call. It does not wait, and each group can fail by itself.
 *
 * @param timeoutMs null for that of the client
 */
public record PositionQuery(Admin admin, @Nullable Integer timeoutMs) {
    /** With the client's time-out. */
    public PositionQuery(Admin admin) {
        this(admin, null);
    }

    /** All offsets of these groups. Either all are share groups, or none is. */
    public Map<String, KafkaFuture<GroupPositions>> ask(Collection<String> groups, boolean shared) {
        return shared ? ofShareGroups(groups) : ofConsumers(groups, new ListConsumerGroupOffsetsSpec(), false);
    }

    /** The offsets of consumer groups in these partitions. An answer does not name one whose commit waits for a transaction marker. */
    public Map<String, KafkaFuture<GroupPositions>> stable(Collection<String> groups, List<TopicPartition> partitions) {
        return ofConsumers(groups, new ListConsumerGroupOffsetsSpec().topicPartitions(partitions), true);
    }

    private Map<String, KafkaFuture<GroupPositions>> ofConsumers(
            Collection<String> groups, ListConsumerGroupOffsetsSpec spec, boolean stable) {
        Map<String, KafkaFuture<GroupPositions>> answers = new HashMap<>();
        if (!groups.isEmpty()) {
            var asked = admin.listConsumerGroupOffsets(
                    each(groups, spec),
                    new ListConsumerGroupOffsetsOptions().requireStable(stable).timeoutMs(timeoutMs));
            groups.forEach(group -> answers.put(
                    group, asked.partitionsToOffsetAndMetadata(group).thenApply(found -> committed(group, found))));
        }
        return answers;
    }

    private Map<String, KafkaFuture<GroupPositions>> ofShareGroups(Collection<String> groups) {
        Map<String, KafkaFuture<GroupPositions>> answers = new HashMap<>();
        if (!groups.isEmpty()) {
            var asked = admin.listShareGroupOffsets(
                    each(groups, new ListShareGroupOffsetsSpec()),
                    new ListShareGroupOffsetsOptions().timeoutMs(timeoutMs));
            groups.forEach(group ->
                    answers.put(group, asked.partitionsToOffsetInfo(group).thenApply(found -> starts(group, found))));
        }
        return answers;
    }

    private static <S> Map<String, S> each(Collection<String> groups, S spec) {
        Map<String, S> specs = new HashMap<>();
        groups.forEach(group -> specs.put(group, spec));
        return specs;
    }

    private static GroupPositions committed(String group, Map<TopicPartition, OffsetAndMetadata> found) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>(found);
        offsets.values().removeIf(Objects::isNull);
        return new GroupPositions(group, false, offsets, Map.of(), unset(found, offsets));
    }

    private static GroupPositions starts(String group, Map<TopicPartition, SharePartitionOffsetInfo> found) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        Map<TopicPartition, Long> lags = new HashMap<>();
        found.forEach((partition, info) -> {
            if (info != null && info.startOffset() >= 0) {
                offsets.put(partition, new OffsetAndMetadata(info.startOffset()));
                info.lag().ifPresent(lag -> lags.put(partition, lag));
            }
        });
        return new GroupPositions(group, true, offsets, lags, unset(found, offsets));
    }

    private static Set<TopicPartition> unset(Map<TopicPartition, ?> named, Map<TopicPartition, ?> set) {
        Set<TopicPartition> unset = new HashSet<>(named.keySet());
        unset.removeAll(set.keySet());
        return unset;
    }
}
