package io.ottla.actors.metadata;

import io.ottla.actors.metadata.security.SecurityImage;
import io.ottla.actors.metadata.tier.TiersImage;
import io.ottla.limits.level.Capability;
import java.util.Map;
import java.util.Optional;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * The cluster's metadata at one point of the controller's log. Immutable; brokers advance from one image to the next by
 * committed events, in order.
 *
 * @param sequenceNr the last event in it
 * @param controllerId the node whose controller wrote it, -1 before the first
 * @param controllerEpoch the epoch of that controller
 * @param brokers the registered brokers by id
 * @param brokerless the registered nodes without a broker; no id is in both
 * @param topics all topics
 * @param configs dynamic settings by resource
 * @param nextProducerId the first producer id not yet handed out
 * @param features the levels that were set for features of the cluster, by name; others are at their default
 * @param security users, delegation tokens, client quotas and ACLs
 * @param tiers the store and the pointers of tiered storage
 */
public record MetadataImage(
        long sequenceNr,
        int controllerId,
        long controllerEpoch,
        PMap<Integer, BrokerImage> brokers,
        PMap<Integer, BrokerlessNode> brokerless,
        TopicsImage topics,
        PMap<ConfigResource, PMap<String, String>> configs,
        long nextProducerId,
        PMap<String, Integer> features,
        SecurityImage security,
        TiersImage tiers) {

    /** The name under which the journal stores the metadata. */
    public static final String PERSISTENCE_ID = "controller";

    /** Before the first event. */
    public static final MetadataImage EMPTY = new MetadataImage(
            0,
            -1,
            0,
            HashTreePMap.empty(),
            HashTreePMap.empty(),
            TopicsImage.EMPTY,
            HashTreePMap.empty(),
            0,
            HashTreePMap.empty(),
            SecurityImage.EMPTY,
            TiersImage.EMPTY);

    /** A broker that is registered and not fenced. */
    public Optional<BrokerImage> liveBroker(int id) {
        return Optional.ofNullable(brokers.get(id)).filter(broker -> !broker.fenced());
    }

    /** All registered nodes by id, with or without a broker. Whatever concerns replicas, votes or clients uses {@link #brokers}. */
    public Map<Integer, BrokerImage> nodes() {
        PMap<Integer, BrokerImage> all = brokers;
        for (BrokerlessNode node : brokerless.values()) {
            all = all.plus(node.process().id(), node.process());
        }
        return all;
    }

    /** One of the {@link #nodes}. */
    public Optional<BrokerImage> node(int id) {
        BrokerlessNode other = brokerless.get(id);
        return Optional.ofNullable(other == null ? brokers.get(id) : other.process());
    }

    /** One of the {@link #nodes} that is not fenced. */
    public Optional<BrokerImage> liveNode(int id) {
        return node(id).filter(node -> !node.fenced());
    }

    /** Whether the cluster's level allows this. */
    public boolean allows(Capability capability) {
        return capability.isAllowedAt(Feature.OTTLA_VERSION.level(this));
    }

    /** Whether this image shares its brokers, topics, settings and levels with an earlier one, so that no event has touched them. */
    @SuppressWarnings("ReferenceEquality") // comparing the contents would cost what the caller wants to save
    public boolean hasPlacementOf(MetadataImage earlier) {
        return brokers == earlier.brokers
                && topics == earlier.topics
                && configs == earlier.configs
                && features == earlier.features;
    }

    /** The dynamic settings of a resource, empty when it has none. */
    public Map<String, String> config(ConfigResource resource) {
        PMap<String, String> found = configs.get(resource);
        return found == null ? Map.of() : found;
    }
}
