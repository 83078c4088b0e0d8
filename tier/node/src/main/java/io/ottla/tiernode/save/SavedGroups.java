package io.ottla.tiernode.save;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.admin.group.GroupPositions;
import io.ottla.admin.group.SavedLetters;
import io.ottla.admin.topic.DeadLetterTopic;
import io.ottla.clients.ClusterClients;
import io.ottla.limits.conventions.LetterTopic;
import io.ottla.limits.level.Capability;
import io.ottla.tier.saved.StatePart;
import io.ottla.tier.saved.StateWriter;
import io.ottla.tiernode.job.TierContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.internals.Topic;

/**
 * Reads groups' offsets and settings. A share group's start offsets stand for its committed ones, and its handled dead letters
 * for their metadata. Blocks.
 *
 * @param image older than the offsets, so that an offset of a deleted topic never gets the id of its successor
 */
record SavedGroups(Admin admin, ClusterClients clients, MetadataImage image) {
    private static final int GROUPS_AT_ONCE = 20;

    /** Fails if any group cannot be read, because a state that lacks groups must not displace a whole one. */
    void save(StateWriter writer) throws IOException {
        requireCoordinators(image);
        List<GroupListing> groups = List.copyOf(result(admin.listGroups().all()));
        Set<String> withOffsets = new HashSet<>();
        for (int from = 0; from < groups.size(); from += GROUPS_AT_ONCE) {
            List<Supplier<StatePart.Group>> asked =
                    groups.subList(from, Math.min(groups.size(), from + GROUPS_AT_ONCE)).stream()
                            .map(group -> ask(group.groupId(), group.type().equals(Optional.of(GroupType.SHARE))))
                            .toList();
            for (Supplier<StatePart.Group> answer : asked) {
                StatePart.Group group = answer.get();
                if (!group.offsets().isEmpty()) {
                    writer.add(group);
                    withOffsets.add(group.name());
                }
            }
        }
        for (ConfigResource resource : image.configs().keySet()) {
            if (resource.type() == ConfigResource.Type.GROUP && !withOffsets.contains(resource.name())) {
                writer.add(new StatePart.Group(resource.name(), false, List.of(), image.config(resource)));
            }
        }
    }

    /** Throws if a coordinator is missing. A listing of groups would succeed without that coordinator's groups. */
    static void requireCoordinators(MetadataImage image) throws IOException {
        for (TopicImage topic : Stream.of(Topic.GROUP_METADATA_TOPIC_NAME, Topic.SHARE_GROUP_STATE_TOPIC_NAME)
                .flatMap(name -> image.topics().topic(name).stream())
                .toList()) {
            for (PartitionImage partition : topic.partitions()) {
                if (!partition.hasLeader()) {
                    throw new IOException(topic.name() + "-" + partition.partition()
                            + " has no leader, so its groups would be missing");
                }
            }
        }
    }

    /** Sends the request. The supplier waits for its answer. */
    private Supplier<StatePart.Group> ask(String group, boolean share) {
        // The letters come first, so that the start offsets cover the unfinished jobs of those that are redriven.
        Map<TopicPartition, String> handled = share ? handledLetters(group) : Map.of();
        KafkaFuture<GroupPositions> asked = GroupPositions.ask(admin, group, share);
        return () -> {
            try {
                return new StatePart.Group(
                        group,
                        share,
                        offsets(result(asked), handled),
                        image.config(new ConfigResource(ConfigResource.Type.GROUP, group)));
            } catch (GroupIdNotFoundException deleted) {
                return new StatePart.Group(group, share, List.of(), Map.of());
            }
        };
    }

    private Map<TopicPartition, String> handledLetters(String group) {
        try {
            return image.allows(Capability.ORDERED_QUEUES) && mayHaveLetters(group)
                    ? SavedLetters.read(clients, TierContext.CLIENT_ID, group)
                    : Map.of();
        } catch (GroupIdNotFoundException deleted) {
            return Map.of();
        }
    }

    private boolean mayHaveLetters(String group) {
        String prefix = LetterTopic.namePrefix(group);
        return image.config(new ConfigResource(ConfigResource.Type.GROUP, group))
                        .containsKey(DeadLetterTopic.SETTING)
                || image.topics().all().stream().anyMatch(topic -> topic.name().startsWith(prefix));
    }

    private List<StatePart.Offset> offsets(GroupPositions found, Map<TopicPartition, String> handled) {
        List<StatePart.Offset> offsets = new ArrayList<>();
        found.offsets()
                .forEach((partition, offset) -> offsets.add(new StatePart.Offset(
                        partition.topic(),
                        image.topics().topic(partition.topic()).map(TopicImage::id),
                        partition.partition(),
                        offset.offset(),
                        handled.getOrDefault(partition, offset.metadata()))));
        return offsets;
    }
}
