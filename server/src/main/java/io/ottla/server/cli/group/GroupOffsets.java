package io.ottla.server.cli.group;

import io.ottla.admin.Partitions;
import io.ottla.admin.group.DescribedGroup;
import io.ottla.admin.group.GroupPositions;
import io.ottla.admin.group.PartitionLag;
import io.ottla.admin.group.PositionQuery;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.topic.Topics;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** Where some groups stand in their partitions. All of them share a few requests. */
final class GroupOffsets {
    private final Map<String, GroupPositions> positions = new HashMap<>();
    private final Set<TopicPartition> assigned;
    private final Map<TopicPartition, Long> starts;
    private final Map<TopicPartition, Long> ends;

    /** Asks the cluster. The ends come after the positions, so that no lag is negative. */
    GroupOffsets(Admin admin, List<DescribedGroup> groups) {
        groups.stream()
                .collect(Collectors.partitioningBy(
                        DescribedGroup::isShared, Collectors.mapping(DescribedGroup::id, Collectors.toSet())))
                .forEach((shared, ids) -> new PositionQuery(admin)
                        .ask(ids, shared)
                        .forEach((id, answer) -> positions.put(id, Await.result(answer))));
        assigned = existing(
                admin, groups.stream().flatMap(GroupOffsets::assignedTo).collect(Collectors.toSet()));
        Set<TopicPartition> all = new HashSet<>(assigned);
        positions.values().forEach(one -> all.addAll(one.offsets().keySet()));
        starts = Topics.offsets(admin, all, OffsetSpec.earliest());
        ends = Topics.offsets(admin, all, OffsetSpec.latest());
    }

    /** The partitions that are assigned or have an offset, in order. */
    Set<TopicPartition> partitionsOf(DescribedGroup group) {
        Set<TopicPartition> all =
                new TreeSet<>(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition));
        assignedTo(group).filter(assigned::contains).forEach(all::add);
        all.addAll(positionsOf(group).offsets().keySet());
        return all;
    }

    PartitionLag place(DescribedGroup group, TopicPartition partition) {
        return positionsOf(group).place(partition, starts.get(partition), ends.get(partition));
    }

    private GroupPositions positionsOf(DescribedGroup group) {
        return Objects.requireNonNull(positions.get(group.id()));
    }

    private static Stream<TopicPartition> assignedTo(DescribedGroup group) {
        return group.members().stream().flatMap(member -> member.partitions().stream());
    }

    /** The source topics of one subtopology may differ in size, so a task need not have a partition in each. ACLs may hide a topic. */
    private static Set<TopicPartition> existing(Admin admin, Set<TopicPartition> partitions) {
        Map<String, Integer> sizes = new HashMap<>();
        Partitions.existing(
                        admin, partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet()))
                .forEach(topic -> sizes.put(topic.name(), topic.partitions().size()));
        return partitions.stream()
                .filter(one -> one.partition() < sizes.getOrDefault(one.topic(), 0))
                .collect(Collectors.toSet());
    }
}
