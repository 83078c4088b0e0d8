package io.ottla.admin.group;

import io.ottla.clients.KafkaResults;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ClassicGroupDescription;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberAssignment;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/**
 * A group of any kind.
 *
 * @param protocol what its members are, such as "consumer", "connect" or "share"; empty for one that only keeps offsets
 */
public record DescribedGroup(
        String id,
        String state,
        GroupType type,
        String protocol,
        String assignor,
        int coordinator,
        List<Member> members) {
    private static final int OTHER_KINDS_AT_ONCE = 64;

    /** A member with the partitions that it reads; {@code tasks} is null except in a streams group. */
    public record Member(
            String id,
            String clientId,
            String host,
            Set<TopicPartition> partitions,
            @Nullable Tasks tasks) {}

    /** The tasks of a streams group's member, each named as its subtopology and its partition: {@code 0_3}. */
    public record Tasks(List<String> active, List<String> standby, List<String> warmup) {}

    /** Asks for one kind after the other, because each has its own request. Empty if there is no such group. Blocks. */
    public static Optional<DescribedGroup> find(Admin admin, String id) {
        return find(admin, id, admin.describeConsumerGroups(List.of(id)).describedGroups());
    }

    /** Those of these groups that exist. The consumer groups share their requests. Blocks. */
    public static List<DescribedGroup> findAll(Admin admin, List<String> ids) {
        var consumers = admin.describeConsumerGroups(ids).describedGroups();
        return ids.stream()
                .gather(Gatherers.mapConcurrent(OTHER_KINDS_AT_ONCE, id -> find(admin, id, consumers)))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<DescribedGroup> find(
            Admin admin, String id, Map<String, KafkaFuture<ConsumerGroupDescription>> consumers) {
        List<String> ids = List.of(id);
        try {
            return answer(consumers, id)
                    .map(DescribedGroup::of)
                    .or(() -> newer(admin.describeShareGroups(ids).describedGroups(), id)
                            .map(DescribedGroup::of))
                    .or(() -> newer(admin.describeStreamsGroups(ids).describedGroups(), id)
                            .map(DescribedGroup::of));
        } catch (KafkaException failure) {
            if (failure.getCause() instanceof IllegalArgumentException) {
                // Its members are no consumers.
                return answer(admin.describeClassicGroups(ids).describedGroups(), id)
                        .map(DescribedGroup::of);
            }
            throw failure;
        }
    }

    private static <T> Optional<T> answer(Map<String, KafkaFuture<T>> asked, String id) {
        try {
            return Optional.ofNullable(asked.get(id)).map(KafkaResults::result);
        } catch (GroupIdNotFoundException otherKind) {
            return Optional.empty();
        }
    }

    private static <T> Optional<T> newer(Map<String, KafkaFuture<T>> asked, String id) {
        try {
            return answer(asked, id);
        } catch (UnsupportedVersionException clusterHasNone) {
            return Optional.empty();
        }
    }

    /** Whether it has members, or gathers them. */
    public boolean isActive() {
        return !state.equals(GroupState.EMPTY.toString()) && !isDead();
    }

    /** Whether it is being deleted. An old broker says so of a group that it does not know. */
    public boolean isDead() {
        return state.equals(GroupState.DEAD.toString());
    }

    /** Whether it is a share group. */
    public boolean isShared() {
        return type == GroupType.SHARE;
    }

    private static DescribedGroup of(ConsumerGroupDescription group) {
        return new DescribedGroup(
                group.groupId(),
                group.groupState().toString(),
                group.type(),
                group.isSimpleConsumerGroup() ? "" : "consumer",
                group.partitionAssignor(),
                group.coordinator().id(),
                group.members().stream().map(DescribedGroup::member).toList());
    }

    private static DescribedGroup of(ClassicGroupDescription group) {
        return new DescribedGroup(
                group.groupId(),
                group.state().toString(),
                GroupType.CLASSIC,
                group.protocol(),
                group.protocolData(),
                group.coordinator().id(),
                group.members().stream().map(DescribedGroup::member).toList());
    }

    private static DescribedGroup of(ShareGroupDescription group) {
        List<Member> members = group.members().stream()
                .map(one -> new Member(
                        one.consumerId(),
                        one.clientId(),
                        one.host(),
                        one.assignment().topicPartitions(),
                        null))
                .toList();
        return new DescribedGroup(
                group.groupId(),
                group.groupState().toString(),
                GroupType.SHARE,
                "share",
                "",
                group.coordinator().id(),
                members);
    }

    private static DescribedGroup of(StreamsGroupDescription group) {
        Map<String, List<String>> sources = new HashMap<>();
        group.subtopologies()
                .forEach(part -> sources.put(
                        part.subtopologyId(),
                        Stream.concat(part.sourceTopics().stream(), part.repartitionSourceTopics().keySet().stream())
                                .toList()));
        return new DescribedGroup(
                group.groupId(),
                group.groupState().toString(),
                GroupType.STREAMS,
                "streams",
                group.assignorName().orElse(""),
                group.coordinator().id(),
                group.members().stream().map(one -> member(one, sources)).toList());
    }

    private static Member member(MemberDescription member) {
        return new Member(
                member.consumerId(),
                member.clientId(),
                member.host(),
                member.assignment().topicPartitions(),
                null);
    }

    /** An active task reads the partition of its number in each source topic of its subtopology. */
    private static Member member(StreamsGroupMemberDescription member, Map<String, List<String>> sources) {
        StreamsGroupMemberAssignment assigned = member.assignment();
        Set<TopicPartition> partitions = new HashSet<>();
        for (StreamsGroupMemberAssignment.TaskIds tasks : assigned.activeTasks()) {
            for (String topic : sources.getOrDefault(tasks.subtopologyId(), List.of())) {
                tasks.partitions().forEach(number -> partitions.add(new TopicPartition(topic, number)));
            }
        }
        return new Member(
                member.memberId(),
                member.clientId(),
                member.clientHost(),
                partitions,
                new Tasks(
                        names(assigned.activeTasks()), names(assigned.standbyTasks()), names(assigned.warmupTasks())));
    }

    private static List<String> names(List<StreamsGroupMemberAssignment.TaskIds> tasks) {
        return tasks.stream()
                .sorted(Comparator.comparing(StreamsGroupMemberAssignment.TaskIds::subtopologyId))
                .flatMap(ids -> ids.partitions().stream().sorted().map(number -> ids.subtopologyId() + "_" + number))
                .toList();
    }
}
