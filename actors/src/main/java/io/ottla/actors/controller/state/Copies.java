package io.ottla.actors.controller.state;

import io.ottla.actors.controller.state.partition.BrokerStates;
import io.ottla.actors.controller.state.partition.Moves;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import java.util.List;
import java.util.stream.IntStream;

/** Derives replication factors. A partition may have one of its own ({@link PartitionImage#copies}), which overrides its topic's. */
final class Copies {
    private Copies() {}

    /**
     * How many of the wanted replicas are assigned, including those being added. A small cluster has fewer than wanted. The extra replica
     * that healing has added in place of a lost one does not count.
     */
    static int present(TopicImage topic, PartitionImage partition) {
        return Math.min(topic.wantedReplicas(partition), Moves.target(partition).size());
    }

    /** Whether the partition's own replication factor equals its topic's, and it still lists a replica that healing has replaced. */
    static boolean isHealedAtTopicFactor(TopicImage topic, PartitionImage partition) {
        return partition.copies() == topic.replicationFactor()
                && Moves.target(partition).size() > partition.copies();
    }

    /**
     * The partition's own replication factor after its reassignment is cancelled. The factor from before the reassignment is not stored. It
     * lies between the number of unfenced original replicas and the number of all original replicas, because healing may have replaced the
     * fenced ones. In doubt, all original replicas count.
     */
    static int afterCancel(TopicImage topic, PartitionImage partition, BrokerStates brokers) {
        List<Integer> original = Moves.original(partition);
        int own = partition.copies();
        boolean isHealing = Moves.target(partition).size() > own;
        if (own == 0 || own == original.size() || isHealing) {
            return own;
        }
        if (own == topic.replicationFactor()) {
            return original.size();
        }
        long live = original.stream().filter(brokers::isUnfenced).count();
        return IntStream.of(topic.replicationFactor(), own)
                .filter(former -> former >= live && former <= original.size())
                .max()
                .orElse(original.size());
    }
}
