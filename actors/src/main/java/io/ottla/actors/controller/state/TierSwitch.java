package io.ottla.actors.controller.state;

import io.ottla.actors.config.TierSettings;
import io.ottla.actors.controller.state.partition.BrokerStates;
import io.ottla.actors.controller.state.partition.PartitionDraft;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.partition.PartitionSweep;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataEvent.MirrorPartitionChange;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TierEvent;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TieredTopic;
import io.ottla.actors.metadata.tier.TiersImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;

/** Decides what a topic's settings and a mirror's cuts mean for tiered storage. */
public final class TierSwitch {

    private TierSwitch() {}

    /** Whether a broker that does not find the cluster's store may make its own the cluster's. */
    public static boolean mayBind(MetadataImage image, int broker) {
        TiersImage tiers = image.tiers();
        return !tiers.isInUse()
                && tiers.reachedBy().stream()
                        .noneMatch(other ->
                                other != broker && image.liveBroker(other).isPresent());
    }

    /**
     * The events that follow from a change of a topic's settings.
     *
     * @param image the metadata with the new settings
     * @throws CommandRejectedException if tiering cannot be switched on or off with these settings
     */
    static List<MetadataEvent> ofSettings(MetadataImage image, String name) {
        TopicImage topic = image.topics().topic(name).orElseThrow();
        Map<String, String> settings = image.config(ConfigResource.topic(name));
        TieredTopic before = image.tiers().topic(topic.id());
        TierSettings.findConflict(before.enabled(), settings).ifPresent(fault -> {
            throw invalid(fault);
        });
        boolean enabled = TierSettings.isEnabled(settings);
        if (enabled == before.enabled()) {
            return List.of();
        }
        List<TierEvent> changes = new ArrayList<>(List.of(new TierEvent.TopicSwitched(topic.id(), enabled)));
        if (enabled) {
            requireStore(image, name);
        } else {
            for (int number = 0; number < topic.partitions().size(); number++) {
                changes.add(new TierEvent.PointerMoved(
                        topic.id(), number, before.pointer(number).emptiedAt(0)));
            }
        }
        return List.of(new MetadataEvent.TiersChanged(changes));
    }

    /**
     * The events for a topic's followers when tiering is switched off. A follower may have only the tail of the leader's local log. So each
     * leaves the ISR and the ELR until it has compared its log start with the leader's, in a new leader epoch.
     *
     * @param before the metadata before the change of settings
     * @throws CommandRejectedException if such a partition has no leader to compare with
     */
    static List<MetadataEvent> ofFollowers(
            MetadataImage before, MetadataImage after, String name, PartitionRules rules) {
        TopicImage topic = after.topics().topic(name).orElseThrow();
        TieredTopic tiered = before.tiers().topic(topic.id());
        if (!tiered.enabled() || after.tiers().topic(topic.id()).enabled()) {
            return List.of();
        }
        List<PartitionImage> uneven = topic.partitions().stream()
                .filter(one -> one.replicas().size() > 1
                        && tiered.pointer(one.partition()).highestEnd()
                                > tiered.pointer(one.partition()).start())
                .toList();
        List<MetadataEvent> events = new ArrayList<>();
        List<MetadataEvent.PartitionChange> changes = new ArrayList<>();
        BrokerStates brokers = new BrokerStates(after);
        PartitionRules ofTopic = rules.of(after, name);
        for (PartitionImage partition : uneven) {
            if (!partition.hasLeader()) {
                throw invalid("Partition " + name + "-" + partition.partition() + " has no leader, and its replicas "
                        + partition.replicas()
                        + " may each lack records that only the store has. Switch tiering off when it has a leader.");
            }
            PartitionDraft draft = new PartitionDraft(topic.id(), partition, ofTopic, brokers);
            partition.replicas().stream().filter(id -> id != partition.leader()).forEach(draft::returnedWithoutLog);
            draft.change().ifPresent(changes::add);
        }
        events.addAll(PartitionSweep.event(changes));
        uneven.stream()
                .mapToInt(PartitionImage::leaderEpoch)
                .max()
                .ifPresent(epoch -> events.add(new MetadataEvent.LeaderEpochRaised(
                        topic.id(),
                        uneven.stream().map(PartitionImage::partition).toList(),
                        epoch + 1)));
        return events;
    }

    private static void requireStore(MetadataImage image, String topic) {
        if (Topic.isInternal(topic) || topic.startsWith("_ottla_")) {
            throw invalid("Topic '" + topic + "' is internal and cannot be tiered.");
        }
        List<Integer> without = image.brokers().values().stream()
                .filter(broker -> !broker.fenced() && !image.tiers().reachedBy().contains(broker.id()))
                .map(BrokerImage::id)
                .sorted()
                .toList();
        if (!without.isEmpty()) {
            throw invalid(
                    (without.size() == 1 ? "Broker " + without.get(0) + " has" : "Brokers " + without + " have")
                            + " not found the store. Every broker needs remote.log.storage.system.enable=true and the same"
                            + " ottla.tier.url. A broker looks for the store before it is ready. 'ottla tier status' shows what fails.");
        }
    }

    /**
     * These events, followed by one that applies their mirror cuts to the partitions' tiered storage, if any is needed (safety rule T6).
     */
    static List<MetadataEvent> withCuts(MetadataImage before, List<MetadataEvent> events) {
        List<TierEvent> changes = new ArrayList<>();
        for (MetadataEvent event : events) {
            if (event instanceof MetadataEvent.MirrorChanged changed
                    && before.tiers().topic(changed.topicId()).enabled()) {
                changed.changes()
                        .forEach(one -> cut(before, changed.topicId(), one).ifPresent(changes::add));
            }
        }
        if (changes.isEmpty()) {
            return events;
        }
        List<MetadataEvent> all = new ArrayList<>(events);
        all.add(new MetadataEvent.TiersChanged(changes));
        return all;
    }

    private static Optional<TierEvent> cut(MetadataImage before, Uuid topicId, MirrorPartitionChange change) {
        TierPointer stored = before.tiers().topic(topicId).pointer(change.partition());
        return change.state()
                .cut()
                .map(cut -> switch (cut.kind()) {
                    case SKIP -> stored.advancedTo(cut.offset());
                    case REBUILD -> stored.cutAt(0);
                    case TRUNCATE, REVERSE -> stored.cutAt(cut.offset());
                })
                .filter(pointer -> !pointer.equals(stored))
                .map(pointer -> new TierEvent.PointerMoved(topicId, change.partition(), pointer));
    }

    private static CommandRejectedException invalid(String message) {
        return new CommandRejectedException(Errors.INVALID_CONFIG, message);
    }
}
