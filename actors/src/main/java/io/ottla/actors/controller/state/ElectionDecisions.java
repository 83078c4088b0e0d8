package io.ottla.actors.controller.state;

import io.ottla.actors.controller.Controller.ElectLeaders;
import io.ottla.actors.controller.Controller.Election;
import io.ottla.actors.controller.Controller.PartitionName;
import io.ottla.actors.controller.Controller.PartitionResult;
import io.ottla.actors.controller.state.partition.BrokerStates;
import io.ottla.actors.controller.state.partition.PartitionDraft;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.partition.PartitionSweep;
import io.ottla.actors.controller.state.partition.TopicPlace;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataEvent.PartitionChange;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;

/** Decides about elections that an operator asks for (KIP-460), or a broker that has reopened a failed log. */
public final class ElectionDecisions {
    private final PartitionRules defaults;
    private Set<UUID> starting = Set.of();

    ElectionDecisions(PartitionRules defaults) {
        this.defaults = defaults;
    }

    /** Records the processes that are opening their logs now. */
    void starting(Set<UUID> processes) {
        starting = processes;
    }

    /** Elects leaders of the partitions that are named. */
    Decision<List<PartitionResult>> elect(MetadataImage image, ElectLeaders wanted) {
        BrokerStates brokers = new BrokerStates(image);
        List<PartitionChange> changes = new ArrayList<>();
        List<PartitionResult> results = new ArrayList<>();
        for (PartitionName name : new LinkedHashSet<>(wanted.partitions())) {
            results.add(elect(image, brokers, wanted, name, changes));
        }
        List<MetadataEvent> events = new ArrayList<>(BackupDecisions.refills(image, changes));
        events.addAll(PartitionSweep.event(changes));
        return new Decision<>(events, results);
    }

    /** The partitions that need another leader. */
    public static List<PartitionName> needed(MetadataImage image, Election kind) {
        List<PartitionName> result = new ArrayList<>();
        image.topics()
                .all()
                .forEach(topic -> topic.partitions().stream()
                        .filter(partition -> isNeeded(kind, partition))
                        .forEach(partition -> result.add(new PartitionName(topic.name(), partition.partition()))));
        return result;
    }

    private PartitionResult elect(
            MetadataImage image,
            BrokerStates brokers,
            ElectLeaders wanted,
            PartitionName name,
            List<PartitionChange> changes) {
        Election kind = wanted.kind();
        Optional<TopicImage> topic = image.topics().topic(name.topic());
        Optional<PartitionImage> found = topic.flatMap(one -> one.partition(name.partition()));
        if (topic.isEmpty() || found.isEmpty()) {
            return new PartitionResult(
                    name,
                    Errors.UNKNOWN_TOPIC_OR_PARTITION,
                    "No such partition as " + name.topic() + "-" + name.partition() + ".");
        }
        PartitionImage partition = found.get();
        if (!isNeeded(kind, partition)) {
            return new PartitionResult(name, Errors.ELECTION_NOT_NEEDED, Errors.ELECTION_NOT_NEEDED.message());
        }
        TopicPlace place = new TopicPlace(topic.get().id(), partition.partition());
        Optional<BrokerImage> awaited = partition.replicas().stream()
                .flatMap(id -> image.node(id).stream())
                .filter(node -> isOpening(node, () -> defaults.logs().hasLog(place, partition, brokers, node.id())))
                .findFirst();
        if (kind == Election.UNCLEAN && wanted.reopenedBy().isEmpty() && awaited.isPresent()) {
            return new PartitionResult(
                    name,
                    Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE,
                    "Node " + awaited.get().id()
                            + " is opening its logs or is stalled, and may have the most complete one. Wait for it, or stop it.");
        }
        PartitionDraft draft =
                new PartitionDraft(topic.get().id(), partition, defaults.of(image, name.topic()), brokers);
        wanted.reopenedBy().flatMap(brokers::idOf).ifPresent(draft::servesAgain);
        Optional<PartitionChange> change =
                (kind == Election.PREFERRED ? preferred(draft, name, partition) : draft.uncleanly()).change();
        change.ifPresent(changes::add);
        int leader = change.map(PartitionChange::leader).orElse(partition.leader());
        Errors error = error(kind, partition, leader);
        return new PartitionResult(name, error, error == Errors.NONE ? "" : error.message());
    }

    /** Coordinators take heap where they lead. So while their preferred replica is away, the next one in sync stands in for it. */
    private static PartitionDraft preferred(PartitionDraft draft, PartitionName name, PartitionImage partition) {
        List<Integer> inSync =
                partition.replicas().stream().filter(partition.isr()::contains).toList();
        boolean standsIn = Topic.isInternal(name.topic())
                && partition.hasLeader()
                && !inSync.isEmpty()
                && !inSync.contains(partition.replicas().get(0));
        return standsIn ? draft.ledByOneOf(inSync.subList(0, 1)) : draft.preferFirst();
    }

    /** Whether the node may still be opening this log. A node with a stalled directory is unfenced before the logs in it are open. */
    private boolean isOpening(BrokerImage node, BooleanSupplier hasReported) {
        return node.fenced()
                ? node.isStarting(starting)
                : !defaults.stalls().isWell(node.id()) && !hasReported.getAsBoolean();
    }

    private static boolean isNeeded(Election kind, PartitionImage partition) {
        return kind == Election.PREFERRED
                ? partition.leader() != partition.replicas().get(0)
                : !partition.hasLeader();
    }

    private static Errors error(Election kind, PartitionImage partition, int leader) {
        if (kind == Election.PREFERRED) {
            return leader == partition.replicas().get(0) ? Errors.NONE : Errors.PREFERRED_LEADER_NOT_AVAILABLE;
        }
        return leader == PartitionImage.NO_LEADER ? Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE : Errors.NONE;
    }
}
