package io.ottla.protocol.api.share;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.coordinators.delivery.SharePartitionHandle;
import io.ottla.coordinators.delivery.ShareSession;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.partition.Lookup;
import io.ottla.protocol.partition.Replicas;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A partition of a member's request, as this node finds it.
 *
 * @param topic the topic's name; empty if the id is unknown
 * @param handle null if there is an error
 * @param isNew whether the session uses the share partition for the first time
 */
record ShareTarget(
        SharePartitionId id,
        String topic,
        Errors error,
        @Nullable SharePartitionHandle handle,
        boolean isNew) {
    /** Finds the share partition, with the caller's rights. */
    static ShareTarget find(ClusterView cluster, ShareSession session, SharePartitionId id) {
        String topic = cluster.image().topics().name(id.topicId()).orElse("");
        Lookup lookup = leader(cluster, id);
        if (lookup instanceof Lookup.Refused refusal) {
            return refused(id, topic, refusal.error());
        }
        return session.reach(id, ((Lookup.Leader) lookup).handle())
                .map(reached -> new ShareTarget(id, topic, Errors.NONE, reached.handle(), reached.isNew()))
                .orElseGet(() -> refused(id, topic, Errors.NOT_LEADER_OR_FOLLOWER));
    }

    /** Finds the replica that leads it here, with the caller's rights. */
    static Lookup leader(ClusterView cluster, SharePartitionId id) {
        TopicImage topic = cluster.image().topics().topic(id.topicId()).orElse(null);
        if (topic == null) {
            return new Lookup.Refused(Errors.UNKNOWN_TOPIC_ID);
        }
        return cluster.allows(Operation.READ, Resource.topic(topic.name()))
                ? new Replicas(cluster.broker().partitions()).leader(topic, id.partition(), Replicas.ANY_EPOCH)
                : new Lookup.Refused(Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    private static ShareTarget refused(SharePartitionId id, String topic, Errors error) {
        return new ShareTarget(id, topic, error, null, false);
    }
}
