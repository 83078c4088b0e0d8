package io.ottla.actors.controller.state.upkeep;

import io.ottla.actors.controller.state.partition.BrokerStates;
import io.ottla.actors.controller.state.partition.PartitionDraft;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.partition.PartitionSweep;
import io.ottla.actors.metadata.LeaderRack;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataEvent.PartitionChange;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Makes the replicas in a topic's {@link LeaderRack} its preferred ones, and has the first of them lead if it can. */
final class PinnedLeaders {
    private final PartitionRules defaults;
    private long settledAt = -1;

    PinnedLeaders(PartitionRules defaults) {
        this.defaults = defaults;
    }

    /** The changes of one round. A partition that is being reassigned waits for the end of that. */
    List<MetadataEvent> round(MetadataImage image) {
        if (image.sequenceNr() == settledAt) {
            return List.of();
        }
        BrokerStates brokers = new BrokerStates(image);
        List<PartitionChange> changes = new ArrayList<>();
        for (TopicImage topic : image.topics().all()) {
            LeaderRack.of(image, topic.name()).ifPresent(rack -> {
                PartitionRules rules = defaults.of(image, topic.name());
                for (PartitionImage partition : topic.partitions()) {
                    List<Integer> order = partition.replicas().stream()
                            .sorted(Comparator.comparing(id -> !rack.has(image, id)))
                            .toList();
                    // Without a leader, the order tells which replica an unclean election takes.
                    if (!order.equals(partition.replicas())
                            && partition.hasLeader()
                            && !partition.isReassigning()
                            && changes.size() < LeaderBalance.MAX_AT_ONCE) {
                        new PartitionDraft(topic.id(), partition, rules, brokers)
                                .assigned(order, List.of(), List.of())
                                .preferFirstIfRested()
                                .change()
                                .ifPresent(changes::add);
                    }
                }
            });
        }
        settledAt = changes.isEmpty() ? image.sequenceNr() : -1;
        return PartitionSweep.event(changes);
    }
}
