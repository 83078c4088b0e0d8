package io.ottla.protocol.api.topic;

import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionRegistry;
import io.ottla.protocol.api.ClusterView;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * A partition's metadata as reported to clients, given the live brokers.
 *
 * @param cluster the cluster as the caller sees it
 * @param topic the name of its topic
 */
record PartitionState(ClusterView cluster, String topic, PartitionImage partition) {

    /** The leader that clients can reach, or {@link PartitionImage#NO_LEADER}. */
    int leader() {
        return lives(partition.leader()) && !isIsolatedHere() ? partition.leader() : PartitionImage.NO_LEADER;
    }

    /** A client that is sent here again would keep asking this node, and never learn of the new leader (safety rule M12). */
    private boolean isIsolatedHere() {
        PartitionRegistry replicas = cluster.broker().partitions();
        if (replicas.isolatedLeaders() == 0
                || partition.leader() != cluster.broker().nodeId()) {
            return false;
        }
        PartitionHandle replica = replicas.find(new TopicPartition(topic, partition.partition()));
        return replica != null && replica.sendsClientsAway();
    }

    /** Who led before nobody did (KIP-966). */
    Optional<Integer> lastKnownLeader() {
        return Optional.of(partition.lastKnownLeader()).filter(id -> id != PartitionImage.NO_LEADER);
    }

    /** LEADER_NOT_AVAILABLE, on which clients ask again, while nobody leads. */
    Errors error() {
        return leader() == PartitionImage.NO_LEADER ? Errors.LEADER_NOT_AVAILABLE : Errors.NONE;
    }

    /** Whether the leader is live but lacks the caller's listener. */
    boolean leaderLacksListener() {
        return !lives(partition.leader())
                && cluster.image().liveBroker(partition.leader()).isPresent();
    }

    /** The replicas on brokers that do not serve. */
    List<Integer> offlineReplicas() {
        return partition.replicas().stream().filter(id -> !lives(id)).toList();
    }

    /** Those of the brokers that serve. */
    List<Integer> living(List<Integer> brokers) {
        return brokers.stream().filter(this::lives).toList();
    }

    private boolean lives(int brokerId) {
        return cluster.reachableBroker(brokerId).isPresent();
    }
}
