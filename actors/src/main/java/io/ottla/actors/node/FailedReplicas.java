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
     * So many are told again at once, the others the next times: while there is no controller, what is told waits where clients' requests wait
     * too.
     */
    static final int AGAIN_AT_ONCE = 200;

    private final NodeIdentity identity;
    private final PartitionRegistry replicas;
    private final Consumer<Controller.Command> controller;
    private final ActorRef<Controller.LeadersElected> nobody;

    private final Map<PartitionHandle, State> failed = new LinkedHashMap<>();

    private enum State {
        /** It has no log that it can use. */
        LOST,
        /** It has a log again; the controller may not have heard yet that it failed. */
        BACK,
        /** Nobody counts on it any more, as it should be. Where it was the last one, there is no leader. */
        RELEASED
    }

    /**
     * None yet.
     *
     * @param nobody takes answers that do not matter: what was decided shows in the metadata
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

    /** One more has failed. */
    void add(PartitionHandle replica, MetadataImage image) {
        if (isHere(replica) && failed.put(replica, State.LOST) != State.LOST) {
            report(replica.id(), image).ifPresent(controller);
        }
    }

    /** This one has its log open, perhaps again. Whether anybody still counts on it is seen now: soon it may be in sync again, and rightly so. */
    void opened(PartitionHandle replica, MetadataImage image) {
        if (failed.containsKey(replica)) {
            failed.put(replica, counts(replica.id(), image) ? State.BACK : State.RELEASED);
            if (!isDue(replica, image)) {
                failed.remove(replica);
            }
        }
    }

    /** Whether this one has failed and has not opened its log since. */
    boolean isOffline(PartitionHandle replica) {
        return failed.get(replica) == State.LOST;
    }

    /** Whether something is left to do about this one. */
    private boolean isDue(PartitionHandle replica, MetadataImage image) {
        return isHere(replica) && (failed.get(replica) != State.RELEASED || !hasLeader(replica.id(), image));
    }

    /** Takes note of what the controller has made of the failures. */
    void settle(MetadataImage image) {
        failed.replaceAll(
                (replica, state) -> state == State.BACK && !counts(replica.id(), image) ? State.RELEASED : state);
        List.copyOf(failed.keySet()).stream()
                .filter(replica -> !isDue(replica, image))
                .forEach(failed::remove);
    }

    /**
     * Tells the controller again of those that this image still counts on, and has it elect a leader where one that works again was the last; of many only
     * some.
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
            // The next time it is the turn of others.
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
