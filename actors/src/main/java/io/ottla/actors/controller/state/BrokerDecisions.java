package io.ottla.actors.controller.state;

import io.ottla.actors.controller.Controller.BrokerReady;
import io.ottla.actors.controller.Controller.Changed;
import io.ottla.actors.controller.Controller.RegisterBroker;
import io.ottla.actors.controller.Controller.ReplicaFailed;
import io.ottla.actors.controller.state.partition.PartitionDraft;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.partition.PartitionSweep;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.protocol.Errors;

/**
 * Decides the changes when a broker joins or leaves. The broker's event and the resulting partition changes form one
 * write, in that order.
 */
public final class BrokerDecisions {
    private final PartitionRules defaults;

    /** Decides with these defaults for topics that set nothing themselves. */
    public BrokerDecisions(PartitionRules defaults) {
        this.defaults = defaults;
    }

    /**
     * Registers a process of a broker (safety rule M8). The process starts fenced, and so leads nothing. A repeated registration of the
     * same incarnation changes nothing.
     *
     * <p>A broker that did not shut down cleanly may have lost the tail of its logs, so it leaves every ISR and ELR. Only the logs that it
     * has forced stay eligible (safety rule M13). A broker that has lost a log, even after a clean shutdown, is no longer that partition's
     * last known leader. An unclean election takes it last (safety rule R9).
     */
    public List<MetadataEvent> register(MetadataImage image, RegisterBroker wanted) {
        BrokerImage before = image.node(wanted.id()).orElse(null);
        if (before != null && before.incarnation().equals(wanted.incarnation())) {
            return List.of();
        }
        if (wanted.brokerless().isPresent()) {
            return List.of(new MetadataEvent.BrokerlessRegistered(
                    registration(wanted), wanted.brokerless().get()));
        }
        int id = wanted.id();
        Findings logs = new Findings(wanted, before);
        boolean clean = before != null && !logs.lacksDirectory() && before.epoch() == wanted.cleanShutdownEpoch();
        return with(
                image,
                registration(wanted),
                partition -> partition.replicas().contains(id),
                draft -> registered(draft, id, logs, clean));
    }

    private static MetadataEvent.BrokerRegistered registration(RegisterBroker wanted) {
        return new MetadataEvent.BrokerRegistered(
                wanted.id(),
                wanted.incarnation(),
                wanted.host(),
                wanted.port(),
                wanted.rack(),
                wanted.control(),
                wanted.quorumDirectoryId(),
                wanted.logDirs(),
                wanted.endpoints());
    }

    private static PartitionDraft registered(PartitionDraft draft, int id, Findings logs, boolean clean) {
        if (logs.hasLost(draft.place())) {
            return draft.returnedWithoutLog(id);
        }
        if (logs.hasKept(draft.place())) {
            draft.returnedWithLog(id);
        }
        if (logs.hasAgain(draft.place())) {
            return draft.foundLostLog(id);
        }
        if (clean) {
            return draft;
        }
        return logs.wasForced(draft.place()) ? draft.crashedWithForcedLog(id) : draft.mayLackRecords(id);
    }

    /** Unfences the registered process of a broker, and holds elections for its leaderless partitions. Any other process is ignored. */
    public List<MetadataEvent> ready(MetadataImage image, BrokerReady wanted) {
        BrokerImage broker = image.node(wanted.id()).orElse(null);
        boolean current = broker != null && broker.incarnation().equals(wanted.incarnation()) && broker.fenced();
        return current
                ? with(
                        image,
                        new MetadataEvent.BrokerUnfenced(wanted.id()),
                        partition ->
                                !partition.hasLeader() && partition.replicas().contains(wanted.id()),
                        draft -> draft.servesAgain(wanted.id()))
                : List.of();
    }

    /** Fences a broker: it leaves every ISR and leads nothing. No event if the broker is already fenced or is not registered. */
    public List<MetadataEvent> fence(MetadataImage image, int id) {
        return image.liveNode(id).isPresent()
                ? with(image, new MetadataEvent.BrokerFenced(id), partition -> counts(partition, id), draft -> draft)
                : List.of();
    }

    /** Fences the chosen nodes together, so that each of their in-sync replicas stays eligible where no other is left. */
    List<MetadataEvent> fence(MetadataImage image, IntPredicate chosen) {
        List<Integer> ids = image.nodes().keySet().stream()
                .filter(id -> chosen.test(id) && image.liveNode(id).isPresent())
                .sorted()
                .toList();
        List<MetadataEvent> events = new ArrayList<>();
        ids.forEach(id -> events.add(new MetadataEvent.BrokerFenced(id)));
        events.addAll(sweep(MetadataReplay.replay(image, events))
                .every(partition -> ids.stream().anyMatch(id -> counts(partition, id)), draft -> draft));
        return events;
    }

    /**
     * Begins a controlled shutdown. Other replicas take over the broker's leaderships where they can, and the broker leaves each ISR that
     * has other members. A repeated request tries again for the partitions that the broker still leads.
     */
    public List<MetadataEvent> shutDown(MetadataImage image, int id) {
        return image.liveNode(id)
                .map(broker -> broker.inControlledShutdown()
                        ? sweep(image).every(partition -> partition.leader() == id, draft -> draft)
                        : with(
                                image,
                                new MetadataEvent.BrokerInControlledShutdown(id),
                                partition -> counts(partition, id),
                                draft -> draft))
                .orElse(List.of());
    }

    /** How many partitions a broker leads. */
    public static int leaderships(MetadataImage image, int id) {
        return image.topics().all().stream()
                .mapToInt(topic -> (int) topic.partitions().stream()
                        .filter(partition -> partition.leader() == id)
                        .count())
                .sum();
    }

    /**
     * Forgets a broker. A process of it that still runs registers again; its replicas stay assigned until they are healed,
     * drained or reassigned. A broker with the only copy of a partition is refused, because its machine would go next.
     */
    public Decision<Changed> unregister(MetadataImage image, int id) {
        if (image.node(id).isEmpty()) {
            return new Decision<>(
                    List.of(),
                    new Changed(
                            Errors.BROKER_ID_NOT_REGISTERED, "Broker ID " + id + " is not currently registered", 0));
        }
        List<String> lastCopies = lastCopies(image, id);
        if (!lastCopies.isEmpty()) {
            String why = "Broker " + id + " has the only copy of " + lastCopies.get(0)
                    + (lastCopies.size() > 1 ? " and of " + (lastCopies.size() - 1) + " more" : "")
                    + ". Move these partitions while it runs, or delete their topics.";
            return new Decision<>(List.of(), new Changed(Errors.INVALID_REQUEST, why, 0));
        }
        return new Decision<>(
                with(
                        image,
                        new MetadataEvent.BrokerUnregistered(id),
                        partition -> counts(partition, id),
                        draft -> draft),
                new Changed(Errors.NONE, "", 0));
    }

    /** The partitions of which only this broker has a whole copy. */
    private static List<String> lastCopies(MetadataImage image, int id) {
        return image.topics().all().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition -> partition.replicas().contains(id)
                                && partition.replicas().stream()
                                        .allMatch(other -> other == id
                                                || image.node(other).isEmpty()
                                                || (partition.addingReplicas().contains(other)
                                                        && !counts(partition, other))))
                        .map(partition -> topic.name() + "-" + partition.partition()))
                .sorted()
                .toList();
    }

    /**
     * A live broker reports that one of its logs has failed. The replica leaves the ISR and the ELR, and does not lead until the broker has
     * reopened the log.
     */
    List<MetadataEvent> replicaFailed(MetadataImage image, ReplicaFailed failed) {
        int id = failed.brokerId();
        BrokerImage broker = image.brokers().get(id);
        boolean current = broker != null && broker.incarnation().equals(failed.incarnation());
        return current
                ? sweep(image)
                        .of(
                                image.topics().topic(failed.topicId()).stream().toList(),
                                partition -> partition.partition() == failed.partition() && counts(partition, id),
                                draft -> draft.offline(id))
                : List.of();
    }

    /** Whether this broker is the partition's leader, or is in its ISR or ELR. */
    public static boolean counts(PartitionImage partition, int id) {
        return partition.leader() == id
                || partition.isr().contains(id)
                || partition.elr().contains(id);
    }

    private List<MetadataEvent> with(
            MetadataImage image,
            MetadataEvent cause,
            Predicate<PartitionImage> touched,
            UnaryOperator<PartitionDraft> effect) {
        List<MetadataEvent> events = new ArrayList<>();
        events.add(cause);
        events.addAll(sweep(MetadataReplay.replay(image, cause)).every(touched, effect));
        return events;
    }

    private PartitionSweep sweep(MetadataImage after) {
        return new PartitionSweep(after, defaults);
    }
}
