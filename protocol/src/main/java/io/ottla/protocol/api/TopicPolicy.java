package io.ottla.protocol.api;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.TopicRules;
import io.ottla.actors.controller.Controller.MorePartitions;
import io.ottla.actors.controller.Controller.NewTopic;
import io.ottla.actors.controller.Controller.Reassignment;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.ReplicaDefaults;
import io.ottla.actors.metadata.TopicImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.common.internals.Topic;

/**
 * Holds requests against the {@link TopicRules}. Each check returns the message of a POLICY_VIOLATION. What is invalid anyway
 * passes, so that the controller refuses it with the code that clients know.
 */
public record TopicPolicy(MetadataImage image, BrokerSettings settings) {
    /** The topics of coordinators, the registry, the REST proxy, links, Connect and flows. */
    private static final Pattern OF_PLATFORM = Pattern.compile(String.join(
            "|",
            "__(consumer_offsets|transaction_state|share_group_state)",
            "_schemas",
            "_ottla_.+",
            "_.+-(configs|configs-placement|offsets|status)",
            "mm2-.+\\.internal",
            "heartbeats"));

    /** Topics of flows whose names fit any user's prefix. */
    private static final Pattern OF_FLOWS = Pattern.compile(".+\\.(checkpoints\\.internal|heartbeats)");

    /** The end of the name of the topic in which a link saves the records that it cuts off another. */
    private static final String ARCHIVE = ".cut";

    /** An administrator is a caller who may change the cluster's settings, and so the rules. */
    public Optional<String> ofCreation(NewTopic topic, boolean byAdministrator) {
        boolean placed = !topic.assignments().isEmpty();
        int partitions =
                placed ? topic.assignments().size() : orDefault(topic.partitions(), settings.getInt("num.partitions"));
        int replicas = placed
                ? topic.assignments().getOrDefault(0, List.of()).size()
                : orDefault(topic.replicationFactor(), ReplicaDefaults.factor(settings.replicationFactor(), image));
        boolean asFlowsDo = partitions == 1
                && "compact".equals(topic.configs().get("cleanup.policy"))
                && OF_FLOWS.matcher(topic.name()).matches();
        boolean free = isFree(topic.name()) || asFlowsDo || (byAdministrator && endsLikePlatforms(topic.name()));
        return partitions < 1 || replicas < 1 || !Topic.isValid(topic.name()) || free
                ? Optional.empty()
                : rules().ofNew(topic.name(), partitions, replicas, topic.configs());
    }

    /** A topic that this broker does not know yet may exist all the same, so it counts as having no partitions. */
    public Optional<String> ofGrowth(MorePartitions wanted) {
        int present = image.topics()
                .topic(wanted.topic())
                .map(topic -> topic.partitions().size())
                .orElse(0);
        return wanted.total() <= present || isFree(wanted.topic())
                ? Optional.empty()
                : rules().ofPartitions(wanted.topic(), present, wanted.total());
    }

    /** A cancellation always passes. */
    public Optional<String> ofReassignment(Reassignment wanted) {
        int replicas = wanted.target().map(List::size).orElse(0);
        return image.topics()
                .topic(wanted.partition().topic())
                .filter(topic -> replicas > 0 && !isFree(topic.name()) && !endsLikePlatforms(topic.name()))
                .flatMap(topic -> topic.partition(wanted.partition().partition())
                        .flatMap(partition -> rules().ofReplicas(topic.name(), present(topic, partition), replicas)));
    }

    /** An empty value removes an override. */
    public Optional<String> ofSettings(String topic, Map<String, Optional<String>> changes) {
        Map<String, String> before = image.config(ConfigResource.topic(topic));
        Map<String, String> after = new HashMap<>(before);
        changes.forEach(
                (name, value) -> value.ifPresentOrElse(text -> after.put(name, text), () -> after.remove(name)));
        return isFree(topic) ? Optional.empty() : rules().ofSettings(topic, before, after);
    }

    private static int present(TopicImage topic, PartitionImage partition) {
        return Math.min(
                topic.wantedReplicas(partition),
                partition.replicas().size() - partition.removingReplicas().size());
    }

    /** A link's mirror follows its source, whatever the rules here are. */
    private boolean isFree(String name) {
        return (Topic.isValid(name) && OF_PLATFORM.matcher(name).matches())
                || image.topics().topic(name).flatMap(TopicImage::writeRefusal).isPresent();
    }

    private boolean endsLikePlatforms(String name) {
        return OF_FLOWS.matcher(name).matches()
                || (name.endsWith(ARCHIVE)
                        && image.topics()
                                .topic(name.substring(0, name.length() - ARCHIVE.length()))
                                .isPresent());
    }

    private static int orDefault(int given, int byDefault) {
        return given == -1 ? byDefault : given;
    }

    private TopicRules rules() {
        return new TopicRules(settings);
    }
}
