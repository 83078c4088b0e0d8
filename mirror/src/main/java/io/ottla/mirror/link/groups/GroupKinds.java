package io.ottla.mirror.link.groups;

import io.ottla.admin.group.GroupPositions;
import io.ottla.admin.group.PositionQuery;
import io.ottla.clients.KafkaResults;
import io.ottla.mirror.link.admin.Answers;
import io.ottla.mirror.link.admin.LinkAdmin;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Reads and writes the offsets of groups of all kinds. A share group's start offset stands for a committed offset: all records before it
 * are done. Blocks.
 *
 * @param shares the names of the share groups
 */
public record GroupKinds(Set<String> shares) {
    static final String RESET_POLICY = "share.auto.offset.reset";

    public static GroupKinds of(Collection<GroupListing> groups) {
        return new GroupKinds(groups.stream()
                .filter(group -> group.type().equals(Optional.of(GroupType.SHARE)))
                .map(GroupListing::groupId)
                .collect(Collectors.toSet()));
    }

    public static Stream<String> names(Collection<GroupListing> groups) {
        return groups.stream().map(GroupListing::groupId);
    }

    /** A cluster that does not serve share groups has no offsets of them. */
    public Answers<String, Map<TopicPartition, OffsetAndMetadata>> committed(
            LinkAdmin cluster, Collection<String> groups) {
        var found = Answers.of(new PositionQuery(cluster.admin()).ask(consumers(groups), false));
        return withStartOffsets(found, cluster, groups);
    }

    /** A group fails while a transaction commits one of these offsets. */
    Answers<String, Map<TopicPartition, OffsetAndMetadata>> stable(
            LinkAdmin cluster, Collection<String> groups, List<TopicPartition> partitions) {
        var found = Answers.of(new PositionQuery(cluster.admin()).stable(consumers(groups), partitions));
        found.values().forEach((group, positions) -> {
            if (!positions.named().containsAll(partitions)) {
                found.failures().put(group, new KafkaException("an open transaction is committing them"));
            }
        });
        return withStartOffsets(found, cluster, groups);
    }

    private List<String> consumers(Collection<String> groups) {
        return groups.stream().filter(group -> !shares.contains(group)).toList();
    }

    private Answers<String, Map<TopicPartition, OffsetAndMetadata>> withStartOffsets(
            Answers<String, GroupPositions> ofConsumers, LinkAdmin cluster, Collection<String> groups) {
        var all = new Answers<String, Map<TopicPartition, OffsetAndMetadata>>(new HashMap<>(), new HashMap<>());
        for (var found : List.of(ofConsumers, listShares(cluster, groups))) {
            found.values().forEach((group, positions) -> all.values().put(group, positions.offsets()));
            all.failures().putAll(found.failures());
        }
        return all;
    }

    private Answers<String, GroupPositions> listShares(LinkAdmin cluster, Collection<String> groups) {
        List<String> queues = groups.stream().filter(shares::contains).toList();
        boolean asks = !queues.isEmpty() && servesShareGroups(cluster);
        return Answers.of(new PositionQuery(cluster.admin()).ask(asks ? queues : List.of(), true));
    }

    /** For each share group, those of these partitions in which it has no start offset although it works on their topics. */
    Map<String, List<TopicPartition>> unstarted(
            LinkAdmin cluster, Collection<String> groups, List<TopicPartition> partitions) {
        Map<String, List<TopicPartition>> unstarted = new HashMap<>();
        listShares(cluster, groups).values().forEach((group, listed) -> {
            Set<String> topics = topicsOf(Stream.of(listed.named()));
            unstarted.put(
                    group,
                    partitions.stream()
                            .filter(one -> topics.contains(one.topic()) && listed.offset(one) == null)
                            .toList());
        });
        unstarted.values().removeIf(List::isEmpty);
        return unstarted;
    }

    /** The reset policies of those of these share groups whose settings can be read. */
    static Map<String, String> resetPolicies(LinkAdmin cluster, Collection<String> groups) {
        var resources = groups.stream()
                .map(group -> new ConfigResource(ConfigResource.Type.GROUP, group))
                .toList();
        Map<String, String> policies = new HashMap<>();
        if (!resources.isEmpty()) {
            Answers.of(cluster.admin().describeConfigs(resources).values())
                    .values()
                    .forEach((group, config) -> Optional.ofNullable(
                                    LinkAdmin.visible(config).get(RESET_POLICY))
                            .ifPresent(policy -> policies.put(group.name(), policy)));
        }
        return policies;
    }

    private static boolean servesShareGroups(LinkAdmin cluster) {
        var level = KafkaResults.result(cluster.admin().describeFeatures().featureMetadata())
                .finalizedFeatures()
                .get("share.version");
        return level != null && level.maxVersionLevel() >= 1;
    }

    public KafkaFuture<Void> commit(Admin admin, String group, Map<TopicPartition, OffsetAndMetadata> offsets) {
        return GroupPositions.commit(admin, group, shares.contains(group), offsets);
    }

    /** For each group that can be described, the topics that its members read. */
    public Map<String, Set<String>> topicsRead(Admin admin, Set<String> groups) {
        Map<String, Set<String>> topics = new HashMap<>();
        List<String> queues = groups.stream().filter(shares::contains).toList();
        Answers.of(admin.describeShareGroups(queues).describedGroups())
                .values()
                .forEach((group, found) -> topics.put(
                        group,
                        topicsOf(found.members().stream()
                                .map(member -> member.assignment().topicPartitions()))));

        var consumers =
                Answers.of(admin.describeConsumerGroups(consumers(groups)).describedGroups());
        consumers
                .values()
                .forEach((group, found) -> topics.put(
                        group,
                        topicsOf(found.members().stream()
                                .map(member -> member.assignment().topicPartitions()))));
        Answers.of(admin.describeStreamsGroups(consumers.failures().keySet()).describedGroups())
                .values()
                .forEach((group, found) -> topics.put(group, inputsOf(found)));
        return topics;
    }

    private static Set<String> topicsOf(Stream<Set<TopicPartition>> assignments) {
        return assignments.flatMap(Set::stream).map(TopicPartition::topic).collect(Collectors.toSet());
    }

    private static Set<String> inputsOf(StreamsGroupDescription group) {
        return group.subtopologies().stream()
                .flatMap(part ->
                        Stream.concat(part.sourceTopics().stream(), part.repartitionSourceTopics().keySet().stream()))
                .collect(Collectors.toSet());
    }
}
