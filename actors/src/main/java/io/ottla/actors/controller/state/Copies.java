package io.ottla.actors.controller.state;

import io.ottla.actors.controller.state.partition.BrokerStates;
import io.ottla.actors.controller.state.partition.Moves;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import java.util.List;
import java.util.stream.IntStream;

/** How many replicas a partition is to have, and how many it has of these. */
final class Copies {
    private Copies() {}

    /**
     * As many of the wanted replicas as are assigned, those on their way included. In a small cluster that is fewer. One more that was made in the
     * place of a replica that is gone does not count.
     */
    static int present(TopicImage topic, PartitionImage partition) {
        return Math.min(topic.wantedReplicas(partition), Moves.target(partition).size());
    }

    /** Whether its own number equals its topic's, and it still lists a replica that healing has replaced. */
    static boolean isHealedAtTopicFactor(TopicImage topic, PartitionImage partition) {
        return partition.copies() == topic.replicationFactor()
                && Moves.target(partition).size() > partition.copies();
    }

    /**
     * The partition's own number after its move is cancelled. The former number is not stored. It lies between the original
     * replicas that are live and all of them, because healing may have replaced the others. In doubt all of them count.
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
