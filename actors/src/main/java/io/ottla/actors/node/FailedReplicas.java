package io.ottla.actors.node;

import akka.actor.typed.ActorRef;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.state.BrokerDecisions;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionRegistry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Tracks local replicas whose logs failed, and reports them until the controller no longer relies on them. A failure
 * does not carry over to a later replica of the same partition. Confined to {@link NodeActor}.
 */
final class FailedReplicas {
    /**
     * The most replicas in one round of repeated reports; the others follow in later rounds. Without a controller, reports wait in the same
     * queue as clients' requests.
     */
    static final int AGAIN_AT_ONCE = 200;

    private final NodeIdentity identity;
    private final PartitionRegistry replicas;
    private final Consumer<Controller.Command> controller;
    private final ActorRef<Controller.LeadersElected> nobody;

    private final Map<PartitionHandle, State> failed = new LinkedHashMap<>();

    private enum State {
        /** The replica has no usable log. */
        LOST,
        /** The log is open again, but the controller may not have learned of the failure yet. */
        BACK,
        /**
         * The log is open again, and the controller has removed the replica from the ISR and the ELR. If it was the last, there is no
         * leader.
         */
        RELEASED
    }

    /**
     * Creates an empty tracker.
     *
     * @param nobody discards the answers to elections, whose outcome shows in the metadata
     */
    FailedReplicas(
            NodeIdentity identity,
            PartitionRegistry replicas,
            Consumer<Controller.Command> controller,
            ActorRef<Controller.LeadersElected> nobody) {
        this.nobody = nobody;
        this.identity = identity;
        this.replicas = replicas;
        this.controller = controller;
    }

    /** Records a failed replica, and reports it if the controller relies on it. */
    void add(PartitionHandle replica, MetadataImage image) {
        if (isHere(replica) && failed.put(replica, State.LOST) != State.LOST) {
            report(replica.id(), image).ifPresent(controller);
        }
    }

    /**
     * Records that a replica's log is open. Whether the controller still relies on the replica is checked now, because it may soon rejoin
     * the ISR legitimately.
     */
    void opened(PartitionHandle replica, MetadataImage image) {
        if (failed.containsKey(replica)) {
            failed.put(replica, counts(replica.id(), image) ? State.BACK : State.RELEASED);
            if (!isDue(replica, image)) {
                failed.remove(replica);
            }
        }
    }

    /** Whether the replica has failed and has not opened its log since. */
    boolean isOffline(PartitionHandle replica) {
        return failed.get(replica) == State.LOST;
    }

    /** Whether the replica must still be tracked: it is on this node, and is not yet released or its partition has no leader. */
    private boolean isDue(PartitionHandle replica, MetadataImage image) {
        return isHere(replica) && (failed.get(replica) != State.RELEASED || !hasLeader(replica.id(), image));
    }

    /** Releases the reopened replicas that the controller no longer relies on, and forgets those that need nothing more. */
    void settle(MetadataImage image) {
        failed.replaceAll(
                (replica, state) -> state == State.BACK && !counts(replica.id(), image) ? State.RELEASED : state);
        List.copyOf(failed.keySet()).stream()
                .filter(replica -> !isDue(replica, image))
                .forEach(failed::remove);
    }

    /**
     * Reports again the failed replicas that this image still relies on. Requests an election for a released replica whose partition has no
     * leader. Handles at most {@link #AGAIN_AT_ONCE} replicas.
     */
    void tell(MetadataImage image) {
        settle(image);
        List<PartitionHandle> due = failed.entrySet().stream()
                .filter(each -> due(each.getKey(), each.getValue(), image).isPresent())
                .limit(AGAIN_AT_ONCE)
                .map(Map.Entry::getKey)
                .toList();
        for (PartitionHandle replica : due) {
            State state = Objects.requireNonNull(failed.remove(replica));
            due(replica, state, image).ifPresent(controller);
            // Move it to the end, so that the next round begins with the others.
            failed.put(replica, state);
        }
    }

    private Optional<Controller.Command> due(PartitionHandle replica, State state, MetadataImage image) {
        return state == State.RELEASED ? Optional.of(election(replica.id())) : report(replica.id(), image);
    }

    private Controller.Command election(TopicIdPartition id) {
        return new Controller.ElectLeaders(
                Controller.Election.PREFERRED,
                List.of(new Controller.PartitionName(id.topic(), id.partition())),
                Optional.of(identity.incarnation()),
                nobody);
    }

    private boolean isHere(PartitionHandle replica) {
        return replicas.find(replica.id().topicPartition()) == replica;
    }

    private boolean counts(TopicIdPartition id, MetadataImage image) {
        return find(id, image)
                .filter(partition -> BrokerDecisions.counts(partition, identity.nodeId()))
                .isPresent();
    }

    private static boolean hasLeader(TopicIdPartition id, MetadataImage image) {
        return find(id, image).filter(PartitionImage::hasLeader).isPresent();
    }

    private static Optional<PartitionImage> find(TopicIdPartition id, MetadataImage image) {
        return image.topics().topic(id.topicId()).flatMap(topic -> topic.partition(id.partition()));
    }

    private Optional<Controller.Command> report(TopicIdPartition id, MetadataImage image) {
        return counts(id, image)
                ? Optional.of(new Controller.ReplicaFailed(
                        identity.nodeId(), identity.incarnation(), id.topicId(), id.partition()))
                : Optional.empty();
    }
}
