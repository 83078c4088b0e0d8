package io.ottla.protocol.api;

import io.ottla.actors.access.Access;
import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.controller.Controller.NewTopic;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.limits.conventions.ScheduledTopic;
import io.ottla.protocol.Broker;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The cluster as clients are shown it: one image of the metadata, seen by one caller.
 *
 * @param broker the node that answers
 * @param image what it knows
 * @param access the caller's authorization checks
 */
public record ClusterView(Broker broker, MetadataImage image, Access access) {
    /** The controller of a cluster that has none at the moment. */
    static final int NO_CONTROLLER = -1;

    /** The newest image. */
    public static ClusterView now(Broker broker, Access access) {
        return new ClusterView(broker, broker.metadata().image(), access);
    }

    /** The live brokers on the caller's listener, by id; with {@code fenced} also the fenced ones. */
    public List<BrokerImage> brokers(boolean fenced) {
        return image.brokers().values().stream()
                .filter(one -> fenced || !one.fenced())
                .filter(access.caller()::canReach)
                .sorted(Comparator.comparingInt(BrokerImage::id))
                .toList();
    }

    /**
     * The node that clients send changes to. Every broker hands them on, so while the controller moves this node names
     * itself; {@link #NO_CONTROLLER} if it does not serve either.
     */
    public int controllerId() {
        return reachableBroker(image.controllerId())
                .or(() -> reachableBroker(broker.nodeId()))
                .map(BrokerImage::id)
                .orElse(NO_CONTROLLER);
    }

    /** The broker, if it is live and has an address for the caller. */
    public Optional<BrokerImage> reachableBroker(int id) {
        return image.liveBroker(id).filter(access.caller()::canReach);
    }

    /** The address of a broker on the listener that the caller came by. */
    public NodeAddress address(BrokerImage of) {
        return of.address(access.caller().listener());
    }

    /** What the caller may do with the cluster (KIP-430); nothing when it may not even describe it. */
    public int clusterOperations() {
        return access.permits(Operation.DESCRIBE, Resource.CLUSTER)
                ? AuthorizedOperations.of(access, Resource.CLUSTER)
                : 0;
    }

    /** What the caller may do with a topic (KIP-430). */
    public int topicOperations(String topic) {
        return AuthorizedOperations.of(access, Resource.topic(topic));
    }

    /** The rules for topics. */
    public TopicPolicy policy() {
        return new TopicPolicy(image, broker.settings().get());
    }

    /** The rule that this caller would break by creating the topic. */
    public Optional<String> ruleAgainst(NewTopic topic) {
        return policy().ofCreation(topic, access.permits(Operation.ALTER_CONFIGS, Resource.CLUSTER));
    }

    /** Whether the caller may know of a topic that it names. Producers need the leader of the scheduled records. */
    public boolean showsTopic(String topic) {
        return topic.equals(ScheduledTopic.NAME) || allows(Operation.DESCRIBE, Resource.topic(topic));
    }

    /** Like {@link #showsTopic} for a topic that the caller has not named: hiding it is not logged as a denial. */
    public boolean listsTopic(String topic) {
        return access.permits(Operation.DESCRIBE, Resource.topic(topic));
    }

    /** Whether the caller may do this. */
    public boolean allows(Operation operation, Resource resource) {
        return access.allows(operation, resource);
    }

    /** Whether the caller may create or delete a topic. The right on the cluster does not cover the nodes' own topics. */
    public boolean allowsOnClusterOrTopic(Operation operation, String name) {
        return access.allowsOnClusterOrTopic(operation, Resource.topic(name));
    }
}
