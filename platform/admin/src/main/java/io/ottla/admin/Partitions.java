package io.ottla.admin;

import static io.ottla.clients.KafkaResults.result;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Finds the partitions that an operator names. */
public final class Partitions {
    /** By topic, then by number. */
    public static final Comparator<TopicPartition> ORDER =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    private Partitions() {}

    /** The partitions with these numbers; all of the topic if none is given. */
    public static List<TopicPartitionInfo> of(Admin admin, String topic, Collection<Integer> numbers) {
        return result(admin.describeTopics(List.of(topic)).allTopicNames()).values().stream()
                .flatMap(found -> choose(found, numbers).stream())
                .toList();
    }

    private static List<TopicPartitionInfo> choose(TopicDescription topic, Collection<Integer> numbers) {
        List<TopicPartitionInfo> all = topic.partitions();
        if (numbers.stream().anyMatch(number -> number < 0 || number >= all.size())) {
            throw new InvalidRequestException("topic " + topic.name() + " has the partitions 0 to " + (all.size() - 1));
        }
        Set<Integer> wanted = Set.copyOf(numbers);
        return all.stream()
                .filter(one -> wanted.isEmpty() || wanted.contains(one.partition()))
                .toList();
    }

    /** The partitions of every topic that the caller may describe, internal ones too. */
    public static Map<String, List<TopicPartitionInfo>> ofAllTopics(Admin admin) {
        Map<String, List<TopicPartitionInfo>> topics = new TreeMap<>();
        existing(
                        admin,
                        result(admin.listTopics(new ListTopicsOptions().listInternal(true))
                                .names()))
                .forEach(topic -> topics.put(topic.name(), topic.partitions()));
        return topics;
    }

    /** Describes these topics, without those that are deleted by now or that ACLs hide. */
    public static List<TopicDescription> existing(Admin admin, Collection<String> topics) {
        return admin.describeTopics(topics).topicNameValues().values().stream()
                .flatMap(answer -> {
                    try {
                        return Stream.of(result(answer));
                    } catch (UnknownTopicOrPartitionException | TopicAuthorizationException deletedOrHidden) {
                        return Stream.empty();
                    }
                })
                .toList();
    }

    /** Refuses a partition without a leader. The client would ask for its offsets until it times out. */
    public static void requireLeaders(Admin admin, List<TopicPartition> partitions) {
        Map<String, List<Integer>> numbers = partitions.stream()
                .collect(Collectors.groupingBy(
                        TopicPartition::topic, Collectors.mapping(TopicPartition::partition, Collectors.toList())));
        result(admin.describeTopics(numbers.keySet()).allTopicNames()).forEach((topic, found) -> {
            for (TopicPartitionInfo one : choose(found, numbers.getOrDefault(topic, List.of()))) {
                if (!hasLeader(one)) {
                    throw new InvalidRequestException(topic + "-" + one.partition()
                            + " has no leader; start its node, or choose other partitions");
                }
            }
        });
    }

    /** One kind of offset of each partition; -1 where no record has the time. */
    public static Map<TopicPartition, Long> offsets(Admin admin, List<TopicPartition> partitions, OffsetSpec place) {
        return offsets(admin, partitions, place, IsolationLevel.READ_UNCOMMITTED);
    }

    /** One kind of offset of each partition, for readers of this isolation level; -1 where no record has the time. */
    public static Map<TopicPartition, Long> offsets(
            Admin admin, List<TopicPartition> partitions, OffsetSpec place, IsolationLevel isolation) {
        Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
        partitions.forEach(partition -> wanted.put(partition, place));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        result(admin.listOffsets(wanted, new ListOffsetsOptions(isolation)).all())
                .forEach((partition, found) -> offsets.put(partition, found.offset()));
        return offsets;
    }

    /** Whether a running broker leads it. */
    public static boolean hasLeader(TopicPartitionInfo partition) {
        return partition.leader() != null && partition.leader().id() >= 0;
    }

    /** The ids of these nodes, in their order. */
    public static List<Integer> ids(List<Node> nodes) {
        return nodes.stream().map(Node::id).toList();
    }
}
