package io.ottla.actors.controller.state;

import io.ottla.actors.controller.Controller.ConfigChange;
import io.ottla.actors.controller.Controller.ConfigResult;
import io.ottla.actors.controller.state.partition.PartitionDraft;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.partition.PartitionSweep;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/**
 * Decides changes of dynamic settings. The node that took the request has validated the values; this class checks them against the
 * metadata, such as whether the topic exists.
 */
public final class ConfigDecisions {
    private final PartitionRules defaults;
    private final MetadataRoom room;

    /** Decides with these defaults for topics that set nothing themselves. */
    public ConfigDecisions(PartitionRules defaults) {
        this(defaults, MetadataRoom.UNLIMITED);
    }

    ConfigDecisions(PartitionRules defaults, MetadataRoom room) {
        this.defaults = defaults;
        this.room = room;
    }

    /** Changes the settings of one resource, or says why not. An unchanged value causes no event. */
    public Decision<ConfigResult> alter(MetadataImage image, ConfigChange change) {
        ConfigResource resource = change.resource();
        if (resource.type() == ConfigResource.Type.TOPIC
                && image.topics().topic(resource.name()).isEmpty()) {
            return new Decision<>(
                    List.of(),
                    new ConfigResult(
                            resource,
                            Errors.UNKNOWN_TOPIC_OR_PARTITION,
                            "The topic '" + resource.name() + "' does not exist."));
        }
        Map<String, String> before = image.config(resource);
        if (change.basis().entrySet().stream()
                .anyMatch(read -> Objects.hashCode(before.get(read.getKey())) != read.getValue())) {
            return new Decision<>(
                    List.of(),
                    new ConfigResult(resource, ConfigChange.OUTDATED, "Other requests keep changing these settings."));
        }
        List<MetadataEvent> events = new ArrayList<>();
        change.values().forEach((name, value) -> {
            if (!Optional.ofNullable(before.get(name)).equals(value)) {
                events.add(new MetadataEvent.ConfigChanged(resource, name, value));
            }
        });
        try {
            room.requireSettings(
                    image, resource, MetadataReplay.replay(image, events).config(resource));
            if (resource.type() == ConfigResource.Type.TOPIC) {
                events.addAll(TierSwitch.ofSettings(MetadataReplay.replay(image, events), resource.name()));
                events.addAll(
                        TierSwitch.ofFollowers(image, MetadataReplay.replay(image, events), resource.name(), defaults));
            }
        } catch (CommandRejectedException refusal) {
            return new Decision<>(List.of(), new ConfigResult(resource, refusal.error(), refusal.words()));
        }
        if (change.values().keySet().stream().anyMatch(PartitionRules::readsSetting)) {
            events.addAll(followUps(image, MetadataReplay.replay(image, events)));
        }
        return new Decision<>(events, new ConfigResult(resource, Errors.NONE, ""));
    }

    /**
     * The partition changes that follow from new settings. A change of min.insync.replicas clears the ELRs (safety rule R2). If unclean
     * elections are now allowed, they are held for the leaderless partitions.
     */
    private List<MetadataEvent> followUps(MetadataImage before, MetadataImage after) {
        List<TopicImage> minChanged = new ArrayList<>();
        List<TopicImage> uncleanChanged = new ArrayList<>();
        for (TopicImage topic : after.topics().all()) {
            PartitionRules old = defaults.of(before, topic.name());
            PartitionRules now = defaults.of(after, topic.name());
            if (old.minInSync() != now.minInSync()) {
                minChanged.add(topic);
            } else if (old.unclean() != now.unclean()) {
                uncleanChanged.add(topic);
            }
        }
        PartitionSweep sweep = new PartitionSweep(after, defaults);
        List<MetadataEvent> events = new ArrayList<>();
        events.addAll(sweep.of(
                minChanged,
                partition -> !partition.hasLeader() || !partition.elr().isEmpty(),
                PartitionDraft::clearElr));
        events.addAll(sweep.of(uncleanChanged, partition -> !partition.hasLeader(), draft -> draft));
        return events;
    }
}
