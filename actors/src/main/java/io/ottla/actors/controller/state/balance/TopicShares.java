package io.ottla.actors.controller.state.balance;

import io.ottla.actors.metadata.TopicImage;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.Uuid;

/** Counts a topic's replicas, or only its preferred leaders, on each broker. */
final class TopicShares {
    /** The counts of a topic with fewer partitions are not cached, because an array for every topic would take too much memory. */
    private static final int FEWEST_PARTITIONS_KEPT = 8;

    private final ClusterModel cluster;
    private final boolean firstOnly;
    private final Map<Uuid, int[]> kept = new HashMap<>();

    TopicShares(ClusterModel cluster, boolean firstOnly) {
        this.cluster = cluster;
        this.firstOnly = firstOnly;
    }

    /** How many more replicas, or preferred leaders, of this partition's topic {@code one} has than {@code other}. */
    int lead(PartitionModel partition, BrokerModel one, BrokerModel other) {
        TopicImage topic = partition.topic;
        if (topic.partitions().size() == 1) {
            return 1;
        }
        int[] counts = topic.partitions().size() < FEWEST_PARTITIONS_KEPT
                ? count(topic)
                : kept.computeIfAbsent(topic.id(), _ -> count(topic));
        return counts[one.index] - counts[other.index];
    }

    void moved(PartitionModel partition, BrokerModel from, BrokerModel to) {
        int[] counts = kept.get(partition.topic.id());
        if (counts != null) {
            counts[from.index]--;
            counts[to.index]++;
        }
    }

    private int[] count(TopicImage topic) {
        int[] counts = new int[cluster.brokers.size()];
        for (PartitionModel partition : cluster.partitionsOf(topic)) {
            int counted = firstOnly ? Math.min(1, partition.replicas.size()) : partition.replicas.size();
            for (int i = 0; i < counted; i++) {
                counts[partition.replicas.get(i).broker.index]++;
            }
        }
        return counts;
    }

    /** How many topics a move chooses from. In a large cluster it is a sample, so that a plan stays quick. */
    int choices() {
        return Math.max(8, 1_000_000 / Math.max(1, cluster.partitions.size()));
    }
}
