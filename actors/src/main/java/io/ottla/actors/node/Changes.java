package io.ottla.actors.node;

import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.Links;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.tier.TierEvent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import org.apache.kafka.common.Uuid;

/**
 * What a list of events changes for the replicas of a node.
 *
 * @param deleted the topics that are gone
 * @param touched the topics whose replicas, roles or tier pointers may have changed
 * @param configured the topics whose own settings have changed
 * @param configuresAll whether the settings of any topic may differ
 */
record Changes(List<Uuid> deleted, Set<Uuid> touched, Set<String> configured, boolean configuresAll) {
    /** {@code isHere} tells whether the node has a replica of a topic's partition. */
    static Changes of(List<MetadataEvent> events, BiPredicate<Uuid, Integer> isHere) {
        List<Uuid> deleted = new ArrayList<>();
        Set<Uuid> touched = new HashSet<>();
        Set<String> configured = new HashSet<>();
        boolean configuresAll = concernBrokerSettings(events)
                || events.stream().anyMatch(MetadataEvent.ClusterLevelRaised.class::isInstance);
        for (MetadataEvent event : events) {
            if (event instanceof MetadataEvent.TopicCreated created) {
                touched.add(created.id());
            } else if (event instanceof MetadataEvent.TopicDeleted gone) {
                deleted.add(gone.id());
            } else if (event instanceof MetadataEvent.PartitionsAdded added) {
                touched.add(added.topicId());
            } else if (event instanceof MetadataEvent.MirrorChanged changed) {
                touched.add(changed.topicId());
            } else if (event instanceof MetadataEvent.LeaderEpochRaised raised) {
                touched.add(raised.topicId());
            } else if (event instanceof MetadataEvent.TiersChanged changed) {
                touched.addAll(withMovedPointer(changed, isHere));
            } else if (event instanceof MetadataEvent.PartitionsChanged changed) {
                changed.changes().forEach(change -> touched.add(change.topicId()));
            } else if (event instanceof MetadataEvent.ConfigChanged changed
                    && changed.resource().type() == ConfigResource.Type.TOPIC) {
                configured.add(changed.resource().name());
                configuresAll |= changed.name().equals(Links.KEEP);
            }
        }
        return new Changes(deleted, touched, configured, configuresAll);
    }

    static boolean concernBrokerSettings(List<MetadataEvent> events) {
        return events.stream()
                .anyMatch(event -> event instanceof MetadataEvent.ConfigChanged changed
                        && changed.resource().type() == ConfigResource.Type.BROKER);
    }

    private static List<Uuid> withMovedPointer(MetadataEvent.TiersChanged changed, BiPredicate<Uuid, Integer> isHere) {
        List<Uuid> topics = new ArrayList<>();
        for (TierEvent event : changed.changes()) {
            if (event instanceof TierEvent.PointerMoved moved && isHere.test(moved.topicId(), moved.partition())) {
                topics.add(moved.topicId());
            } else if (event instanceof TierEvent.LoadChanged load && isHere.test(load.topicId(), load.partition())) {
                topics.add(load.topicId());
            }
        }
        return topics;
    }
}
