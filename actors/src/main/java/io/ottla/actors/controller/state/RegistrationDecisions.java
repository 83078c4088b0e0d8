package io.ottla.actors.controller.state;

import io.ottla.actors.controller.Controller.BrokerReady;
import io.ottla.actors.controller.Controller.BrokerRegistration;
import io.ottla.actors.controller.Controller.FenceBroker;
import io.ottla.actors.controller.Controller.LogChanges;
import io.ottla.actors.controller.Controller.RegisterBroker;
import io.ottla.actors.controller.Controller.ShutDownBroker;
import io.ottla.actors.controller.Controller.ShutDownProgress;
import io.ottla.actors.membership.state.BrokerlessEntry;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.DrainedBrokers;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.common.protocol.Errors;

/**
 * Decides broker registrations, with one process per broker id. {@link BrokerDecisions} derives the effects on
 * partitions.
 */
final class RegistrationDecisions {
    private final BrokerDecisions brokers;

    RegistrationDecisions(BrokerDecisions brokers) {
        this.brokers = brokers;
    }

    /**
     * Registers a process (safety rule M8). A second process is refused while the first is unfenced, because another machine may have been
     * given the same node id. It is accepted if it proves that the first has ended, by holding one of these:
     *
     * <ul>
     *   <li>the first one's address for other nodes;
     *   <li>the first one's quorum folder, which only one process can lock, and its address for clients;
     *   <li>the marker of the first one's clean shutdown.
     * </ul>
     *
     * <p>A copy of the folder at another address proves nothing by itself.
     */
    EventsAndReply register(MetadataImage image, RegisterBroker wanted) {
        Optional<String> unfit =
                ClusterLevel.whyNotRegister(image, wanted.level()).or(() -> whyNotWithoutBroker(image, wanted));
        if (unfit.isPresent()) {
            // Nodes of every release show this error to their operator.
            return new EventsAndReply(
                    List.of(), sequenceNr -> wanted.refuse(Errors.DUPLICATE_BROKER_REGISTRATION, unfit.get()));
        }
        BrokerImage before = image.node(wanted.id()).orElse(null);
        if (before != null && before.incarnation().equals(wanted.incarnation())) {
            return new EventsAndReply(
                    List.of(),
                    sequenceNr -> wanted.replyTo()
                            .tell(new BrokerRegistration(
                                    Errors.NONE, "", before.epoch(), before.fenced(), sequenceNr)));
        }
        if (before != null && wasReplaced(before, wanted)) {
            String why = "node " + wanted.id() + " was replaced by the node at " + before.control()
                    + ", which has other folders: use that one. To go back to these folders, stop it, delete the folder 'quorum' in"
                    + " --data and start with --join";
            return new EventsAndReply(
                    List.of(), sequenceNr -> wanted.refuse(Errors.DUPLICATE_BROKER_REGISTRATION, why));
        }
        if (before != null && isOldCopy(before, wanted)) {
            String why =
                    "these folders are an old copy of node " + wanted.id() + ", which has run at " + before.control()
                            + " since: use that one. If its folders are lost, give up the records that only they have: delete the file"
                            + " 'quorum/held-logs' in --data";
            return new EventsAndReply(
                    List.of(), sequenceNr -> wanted.refuse(Errors.DUPLICATE_BROKER_REGISTRATION, why));
        }
        if (before != null && !hasEnded(before, wanted)) {
            String why = "node " + wanted.id() + " is already running: it serves at " + before.host() + ":"
                    + before.port() + " and is reached by other nodes at " + before.control()
                    + "; stop that process, or give this one another --node-id";
            return new EventsAndReply(
                    List.of(), sequenceNr -> wanted.refuse(Errors.DUPLICATE_BROKER_REGISTRATION, why));
        }
        long epoch = image.sequenceNr() + 1;
        List<MetadataEvent> events = new ArrayList<>(brokers.register(image, wanted));
        if (before == null && wasRemoved(image, wanted)) {
            events.add(DrainedBrokers.add(image, wanted.id()));
        }
        return new EventsAndReply(
                events,
                sequenceNr -> wanted.replyTo().tell(new BrokerRegistration(Errors.NONE, "", epoch, true, sequenceNr)));
    }

    /**
     * Why a node without a broker must not register; empty if it may. An id that has replicas stays reserved for a broker, even after that
     * broker was unregistered (M14).
     */
    private static Optional<String> whyNotWithoutBroker(MetadataImage image, RegisterBroker wanted) {
        if (wanted.brokerless().isEmpty()) {
            return Optional.empty();
        }
        if (image.brokers().containsKey(wanted.id())) {
            return Optional.of(BrokerlessEntry.whyNotOf(wanted.id()));
        }
        return hasReplicas(image, wanted.id())
                ? Optional.of("replicas are still assigned to the former broker " + wanted.id()
                        + ": start with an empty data folder and another --node-id")
                : Optional.empty();
    }

    /**
     * Whether the registered node has replaced the one that now asks (M9). The asking node has served before, because it has a list of its
     * logs, and it shares no folder with the registered node.
     */
    private static boolean wasReplaced(BrokerImage before, RegisterBroker wanted) {
        return wanted.logChanges().isPresent()
                && !before.quorumDirectoryId().equals(wanted.quorumDirectoryId())
                && Collections.disjoint(before.logDirs(), wanted.logDirs());
    }

    /**
     * Whether the process runs on an old copy of the broker's folders: a later process has registered with the same folder ids at other
     * addresses. At the same address an older broker epoch proves nothing, because the later process may have ended before it stored its
     * epoch.
     */
    private static boolean isOldCopy(BrokerImage before, RegisterBroker wanted) {
        return lastEpoch(wanted) > 0
                && lastEpoch(wanted) < before.epoch()
                && before.quorumDirectoryId().equals(wanted.quorumDirectoryId())
                && !before.control().equals(wanted.control())
                && !holdsFolderAndAddress(before, wanted);
    }

    /**
     * Whether an unregistered broker was removed from the cluster: its folders have served before, and it has no replicas. Such a broker
     * registers as decommissioned. An old machine that is switched on by mistake must get no vote and no replica, because it will be
     * switched off again.
     */
    private static boolean wasRemoved(MetadataImage image, RegisterBroker wanted) {
        return wanted.brokerless().isEmpty()
                && lastEpoch(wanted) > 0
                && !hasReplicas(image, wanted.id())
                && !DrainedBrokers.of(image).containsAll(image.brokers().keySet());
    }

    private static long lastEpoch(RegisterBroker wanted) {
        return wanted.logChanges().map(LogChanges::brokerEpoch).orElse(0L);
    }

    private static boolean hasReplicas(MetadataImage image, int broker) {
        return image.topics().all().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> partition.replicas().contains(broker));
    }

    private static boolean hasEnded(BrokerImage before, RegisterBroker wanted) {
        return before.fenced()
                || before.control().equals(wanted.control())
                || holdsFolderAndAddress(before, wanted)
                || before.epoch() == wanted.cleanShutdownEpoch();
    }

    private static boolean holdsFolderAndAddress(BrokerImage before, RegisterBroker wanted) {
        return before.quorumDirectoryId().equals(wanted.quorumDirectoryId())
                && before.host().equals(wanted.host())
                && before.port() == wanted.port();
    }

    /** Unfences a registered process, unless it is in controlled shutdown. */
    List<MetadataEvent> ready(MetadataImage image, BrokerReady ready) {
        return registered(image, ready.id(), ready.incarnation())
                .filter(broker -> !broker.inControlledShutdown())
                .map(broker -> brokers.ready(image, ready))
                .orElse(List.of());
    }

    /** Fences a registered process that is not fenced. */
    List<MetadataEvent> fence(MetadataImage image, FenceBroker fence) {
        return registered(image, fence.brokerId(), fence.incarnation())
                .map(broker -> brokers.fence(image, fence.brokerId()))
                .orElse(List.of());
    }

    /** Moves leaderships away from a process that wants to leave, as far as that is possible now. */
    EventsAndReply shutDown(MetadataImage image, ShutDownBroker wanted) {
        if (registered(image, wanted.brokerId(), wanted.incarnation()).isEmpty()) {
            return new EventsAndReply(
                    List.of(),
                    sequenceNr ->
                            wanted.replyTo().tell(new ShutDownProgress(Errors.STALE_BROKER_EPOCH, 0, sequenceNr)));
        }
        List<MetadataEvent> events = brokers.shutDown(image, wanted.brokerId());
        int left = movable(MetadataReplay.replay(image, events), wanted.brokerId());
        return new EventsAndReply(
                events, sequenceNr -> wanted.replyTo().tell(new ShutDownProgress(Errors.NONE, left, sequenceNr)));
    }

    /**
     * How many partitions this broker leads that have a replica on another active broker. That replica may still catch up and take over.
     */
    private static int movable(MetadataImage image, int broker) {
        return (int) image.topics().all().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.leader() == broker && hasAnother(image, partition, broker))
                .count();
    }

    private static boolean hasAnother(MetadataImage image, PartitionImage partition, int broker) {
        return partition.replicas().stream()
                .filter(replica -> replica != broker)
                .flatMap(replica -> image.liveBroker(replica).stream())
                .anyMatch(other -> !other.inControlledShutdown());
    }

    private static Optional<BrokerImage> registered(MetadataImage image, int id, UUID incarnation) {
        return image.node(id).filter(broker -> broker.incarnation().equals(incarnation));
    }
}
