package io.ottla.actors.controller.state.partition;

import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataEvent.PartitionChange;
import io.ottla.actors.metadata.MetadataEvent.PartitionsChanged;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Applies one cause to many partitions. The result is one event, so that the cause and all its effects are one write. */
public final class PartitionSweep {
    private final MetadataImage image;
    private final PartitionRules defaults;

    /** A sweep over the partitions of this image. The image must already show the cause's effect on the brokers. */
    public PartitionSweep(MetadataImage image, PartitionRules defaults) {
        this.image = image;
        this.defaults = defaults;
    }

    /** The event that changes all partitions which match; none if nothing changes. */
    public List<MetadataEvent> every(Predicate<PartitionImage> matching, UnaryOperator<PartitionDraft> cause) {
        return of(image.topics().all(), matching, cause);
    }

    /** The event that changes the matching partitions of these topics; none if nothing changes. */
    public List<MetadataEvent> of(
            Collection<TopicImage> topics, Predicate<PartitionImage> matching, UnaryOperator<PartitionDraft> cause) {
        BrokerStates brokers = new BrokerStates(image);
        List<PartitionChange> changes = new ArrayList<>();
        for (TopicImage topic : topics) {
            PartitionRules rules = defaults.of(image, topic.name());
            for (PartitionImage partition : topic.partitions()) {
                if (matching.test(partition)) {
                    cause.apply(new PartitionDraft(topic.id(), partition, rules, brokers))
                            .change()
                            .ifPresent(changes::add);
                }
            }
        }
        return event(changes);
    }

    /** The event that changes these partitions; none if nothing changes. Unknown partitions are skipped. */
    public List<MetadataEvent> at(Collection<TopicPlace> places, UnaryOperator<PartitionDraft> cause) {
        BrokerStates brokers = new BrokerStates(image);
        List<PartitionChange> changes = new ArrayList<>();
        for (TopicPlace place : places) {
            image.topics()
                    .topic(place.topicId())
                    .ifPresent(topic -> topic.partition(place.partition())
                            .map(partition -> new PartitionDraft(
                                    topic.id(), partition, defaults.of(image, topic.name()), brokers))
                            .flatMap(draft -> cause.apply(draft).change())
                            .ifPresent(changes::add));
        }
        return event(changes);
    }

    /** One event with all these changes; no event if there are no changes. */
    public static List<MetadataEvent> event(List<PartitionChange> changes) {
        return changes.isEmpty() ? List.of() : List.of(new PartitionsChanged(List.copyOf(changes)));
    }
}
