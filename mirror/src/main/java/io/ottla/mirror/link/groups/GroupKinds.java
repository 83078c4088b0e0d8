package io.ottla.mirror.link.groups;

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
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.UnknownMemberIdException;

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
        return withStartOffsets(fetch(cluster, groups, new ListConsumerGroupOffsetsSpec(), false), cluster, groups);
    }

    /** The admin client leaves out a partition whose commit waits for a transaction marker. */
    Answers<String, Map<TopicPartition, OffsetAndMetadata>> stable(
            LinkAdmin cluster, Collection<String> groups, List<TopicPartition> partitions) {
        var found = fetch(cluster, groups, new ListConsumerGroupOffsetsSpec().topicPartitions(partitions), true);
        found.values().forEach((group, offsets) -> {
            if (!offsets.keySet().containsAll(partitions)) {
                found.failures().put(group, new KafkaException("an open transaction is committing them"));
            }
        });
        return withStartOffsets(found, cluster, groups);
    }

    private Answers<String, Map<TopicPartition, OffsetAndMetadata>> fetch(
            LinkAdmin cluster, Collection<String> groups, ListConsumerGroupOffsetsSpec spec, boolean requireStable) {
        Map<String, ListConsumerGroupOffsetsSpec> request = new HashMap<>();
        groups.stream().filter(group -> !shares.contains(group)).forEach(group -> request.put(group, spec));
        Map<String, KafkaFuture<Map<TopicPartition, OffsetAndMetadata>>> futures = new HashMap<>();
        if (!request.isEmpty()) {
            var listed = cluster.admin()
                    .listConsumerGroupOffsets(
                            request, new ListConsumerGroupOffsetsOptions().requireStable(requireStable));
            request.keySet().forEach(group -> futures.put(group, listed.partitionsToOffsetAndMetadata(group)));
        }
        return Answers.of(futures);
    }

    private Answers<String, Map<TopicPartition, OffsetAndMetadata>> withStartOffsets(
            Answers<String, Map<TopicPartition, OffsetAndMetadata>> found,
            LinkAdmin cluster,
            Collection<String> groups) {
        var listed = listShares(cluster, groups);
        listed.values().forEach((group, offsets) -> found.values().put(group, starts(offsets)));
        found.failures().putAll(listed.failures());
        return found;
    }

    private Answers<String, Map<TopicPartition, SharePartitionOffsetInfo>> listShares(
            LinkAdmin cluster, Collection<String> groups) {
        Map<String, ListShareGroupOffsetsSpec> request = new HashMap<>();
        groups.stream().filter(shares::contains).forEach(group -> request.put(group, new ListShareGroupOffsetsSpec()));
        Map<String, KafkaFuture<Map<TopicPartition, SharePartitionOffsetInfo>>> futures = new HashMap<>();
        if (!request.isEmpty() && servesShareGroups(cluster)) {
            var listed = cluster.admin().listShareGroupOffsets(request);
            request.keySet().forEach(group -> futures.put(group, listed.partitionsToOffsetInfo(group)));
        }
        return Answers.of(futures);
    }

    /** For each share group, those of these partitions in which it has no start offset although it works on their topics. */
    Map<String, List<TopicPartition>> unstarted(
            LinkAdmin cluster, Collection<String> groups, List<TopicPartition> partitions) {
        Map<String, List<TopicPartition>> unstarted = new HashMap<>();
        listShares(cluster, groups).values().forEach((group, listed) -> {
            Set<String> topics = topicsOf(Stream.of(listed.keySet()));
            unstarted.put(
                    group,
                    partitions.stream()
                            .filter(one -> topics.contains(one.topic()) && listed.get(one) == null)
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

    private static Map<TopicPartition, OffsetAndMetadata> starts(Map<TopicPartition, SharePartitionOffsetInfo> listed) {
        Map<TopicPartition, OffsetAndMetadata> starts = new HashMap<>();
        listed.forEach((partition, info) -> {
            if (info != null) {
                starts.put(partition, new OffsetAndMetadata(info.startOffset()));
            }
        });
        return starts;
    }

    public KafkaFuture<Void> commit(Admin admin, String group, Map<TopicPartition, OffsetAndMetadata> offsets) {
        if (!shares.contains(group)) {
            return admin.alterConsumerGroupOffsets(group, offsets).all();
        }
        Map<TopicPartition, Long> starts = new HashMap<>();
        offsets.forEach((partition, offset) -> starts.put(partition, offset.offset()));
        return admin.alterShareGroupOffsets(group, starts).all();
    }

    /** Whether a commit has failed because the group has members. */
    public static boolean hasMembers(KafkaException failure) {
        return failure instanceof UnknownMemberIdException || failure instanceof GroupNotEmptyException;
    }

    /** For each group that can be described, the topics that its members read. */
    Map<String, Set<String>> topicsRead(Admin admin, Set<String> groups) {
        Map<String, Set<String>> topics = new HashMap<>();
        List<String> queues = groups.stream().filter(shares::contains).toList();
        Answers.of(admin.describeShareGroups(queues).describedGroups())
                .values()
                .forEach((group, found) -> topics.put(
                        group,
                        topicsOf(found.members().stream()
                                .map(member -> member.assignment().topicPartitions()))));
        List<String> others =
                groups.stream().filter(group -> !shares.contains(group)).toList();
        var consumers = Answers.of(admin.describeConsumerGroups(others).describedGroups());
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
