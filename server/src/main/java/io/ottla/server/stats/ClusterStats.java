package io.ottla.server.stats;

import io.ottla.actors.controller.state.balance.HealingPause;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.protocol.Broker;
import io.ottla.web.metrics.BrokerStats.Cluster;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Cluster-wide figures, reported only by the controller's node. */
final class ClusterStats {
    private ClusterStats() {}

    static Optional<Cluster> of(Broker broker) {
        MetadataImage image = broker.metadata().image();
        if (image.controllerId() != broker.nodeId()) {
            return Optional.empty();
        }
        int partitions = 0;
        int offline = 0;
        int imbalanced = 0;
        Map<String, Integer> partitionsByTopic = new HashMap<>();
        for (TopicImage topic : image.topics().all()) {
            partitionsByTopic.put(topic.name(), topic.partitions().size());
            for (PartitionImage partition : topic.partitions()) {
                partitions++;
                offline += partition.leader() == PartitionImage.NO_LEADER ? 1 : 0;
                imbalanced += partition.leader() != partition.replicas().get(0) ? 1 : 0;
            }
        }
        int fenced = (int)
                image.brokers().values().stream().filter(BrokerImage::fenced).count();
        return Optional.of(new Cluster(
                image.topics().size(),
                partitions,
                offline,
                imbalanced,
                image.brokers().size() - fenced,
                fenced,
                !HealingPause.waitsFor(image, Set.of()).isEmpty(),
                partitionsByTopic));
    }
}
