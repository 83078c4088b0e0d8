package io.ottla.actors.controller.state;

import io.ottla.actors.controller.Controller.PartitionName;
import io.ottla.actors.controller.Controller.PartitionResult;
import io.ottla.actors.controller.Controller.Reassignment;
import io.ottla.actors.controller.state.partition.BrokerStates;
import io.ottla.actors.controller.state.partition.Moves;
import io.ottla.actors.controller.state.partition.PartitionDraft;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.partition.PartitionSweep;
import io.ottla.actors.controller.state.placement.BrokerLoads;
import io.ottla.actors.controller.state.placement.VacatedBrokers;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.Mover;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;

/** Decides the reassignments that an operator asks for (KIP-455). Each partition succeeds or fails on its own. */
final class ReassignmentDecisions {
    private final PartitionRules defaults;
    private final BrokerLoads loads;

    ReassignmentDecisions(PartitionRules defaults, BrokerLoads loads) {
        this.loads = loads;
        this.defaults = defaults;
    }

    /** Starts, replaces or cancels the reassignment of one partition. */
    Decision<PartitionResult> reassign(MetadataImage image, Reassignment wanted, boolean factorMayChange) {
        PartitionName name = wanted.partition();
        try {
            TopicImage topic = image.topics().topic(name.topic()).orElseThrow(() -> unknown(name));
            PartitionImage partition = topic.partition(name.partition()).orElseThrow(() -> unknown(name));
            List<MetadataEvent> events = wanted.target().isPresent()
                    ? begin(image, topic, partition, wanted.target().get(), factorMayChange)
                    : cancel(image, topic, partition);
            return new Decision<>(events, new PartitionResult(name, Errors.NONE, ""));
        } catch (CommandRejectedException refusal) {
            return new Decision<>(List.of(), new PartitionResult(name, refusal.error(), refusal.words()));
        }
    }

    private static CommandRejectedException unknown(PartitionName name) {
        return new CommandRejectedException(
                Errors.UNKNOWN_TOPIC_OR_PARTITION,
                "There is no partition " + name.partition() + " of a topic " + name.topic() + ".");
    }

    private List<MetadataEvent> begin(
            MetadataImage image,
            TopicImage topic,
            PartitionImage partition,
            List<Integer> target,
            boolean factorMayChange) {
        Assignments assignments = new Assignments(image, loads);
        assignments.check(target);
        assignments.checkOpen(
                target.stream().filter(id -> !partition.replicas().contains(id)).toList());
        int copies = Copies.present(topic, partition);
        if (!factorMayChange && target.size() != copies) {
            throw new CommandRejectedException(
                    Errors.INVALID_REPLICATION_FACTOR,
                    "The replication factor is changed from " + copies + " to " + target.size()
                            + ", but the request does not allow that.");
        }
        PartitionDraft draft = Moves.begin(draft(image, topic, partition), partition, target)
                .movedBy(Mover.OPERATOR)
                .pinned(true);
        if (Copies.isHealedAtTopicFactor(topic, partition)) {
            // Zero also means the topic's factor, and tells a later cancel that this move did not change it.
            draft.meantToHave(0);
        }
        List<MetadataEvent> events = new ArrayList<>(
                target.size() == copies
                        ? events(draft)
                        : withFactor(topic, partition, target.size(), events(draft.meantToHave(target.size()))));
        events.addAll(VacatedBrokers.add(
                image,
                partition.replicas().stream().filter(id -> !target.contains(id)).toList()));
        return events;
    }

    private static List<MetadataEvent> events(PartitionDraft draft) {
        return PartitionSweep.event(draft.change().stream().toList());
    }

    /**
     * Adds the event that changes the topic's replication factor, if the new size of this partition implies one. Partitions that are added
     * later get the topic's factor.
     */
    private static List<MetadataEvent> withFactor(
            TopicImage topic, PartitionImage changed, int size, List<MetadataEvent> events) {
        int factor = commonSize(topic, changed, size);
        List<MetadataEvent> result = new ArrayList<>(events);
        if (factor != topic.replicationFactor()) {
            result.add(new MetadataEvent.ReplicationFactorChanged(topic.id(), factor));
        }
        return result;
    }

    /** The topic's factor if partitions store their own: it changes to {@code size} only when all partitions have that factor. */
    private static int commonSize(TopicImage topic, PartitionImage changed, int size) {
        return others(topic, changed).allMatch(other -> topic.wantedReplicas(other) == size)
                ? size
                : topic.replicationFactor();
    }

    private static Stream<PartitionImage> others(TopicImage topic, PartitionImage changed) {
        return topic.partitions().stream().filter(other -> other.partition() != changed.partition());
    }

    private List<MetadataEvent> cancel(MetadataImage image, TopicImage topic, PartitionImage partition) {
        if (!partition.isReassigning()) {
            throw new CommandRejectedException(
                    Errors.NO_REASSIGNMENT_IN_PROGRESS, Errors.NO_REASSIGNMENT_IN_PROGRESS.message());
        }
        List<Integer> original = Moves.original(partition);
        BrokerStates brokers = new BrokerStates(image);
        boolean complete = original.stream()
                .anyMatch(id -> partition.isr().contains(id) || (partition.elr().contains(id) && brokers.isActive(id)));
        if (!complete && !defaults.of(image, topic.name()).unclean()) {
            throw new CommandRejectedException(
                    Errors.INVALID_REPLICA_ASSIGNMENT,
                    "Unable to revert partition assignment for " + topic.name() + "-" + partition.partition()
                            + " because it would require an unclean leader election.");
        }
        PartitionDraft draft = draft(image, topic, partition).assigned(original, List.of(), List.of());
        int copies = Copies.afterCancel(topic, partition, brokers);
        return copies == partition.copies()
                ? events(draft)
                : withFactor(topic, partition, copies, events(draft.meantToHave(copies)));
    }

    private PartitionDraft draft(MetadataImage image, TopicImage topic, PartitionImage partition) {
        return new PartitionDraft(topic.id(), partition, defaults.of(image, topic.name()), new BrokerStates(image));
    }
}
