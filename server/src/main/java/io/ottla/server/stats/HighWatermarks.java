package io.ottla.server.stats;

import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.protocol.Broker;
import io.ottla.protocol.outbound.RemoteHighWatermarks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicPartition;

/** The high watermarks of any partitions of the cluster, each from its leader. All leaders are asked at once. Blocks. */
record HighWatermarks(Broker broker, RemoteHighWatermarks remote) {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** Leaves out partitions that have no leader or whose leader does not answer in time. */
    Map<TopicPartition, Long> read(Collection<TopicPartition> partitions) {
        MetadataImage image = broker.metadata().image();
        Map<TopicPartition, Long> found = new HashMap<>();
        Map<Integer, Set<TopicPartition>> byLeader = new HashMap<>();
        for (TopicPartition partition : partitions) {
            int leader = image.topics()
                    .topic(partition.topic())
                    .flatMap(topic -> topic.partition(partition.partition()))
                    .map(PartitionImage::leader)
                    .orElse(PartitionImage.NO_LEADER);
            if (leader == broker.nodeId()) {
                ReplicaStats.leaderLog(broker, partition).ifPresent(log -> found.put(partition, log.highWatermark()));
            } else if (leader != PartitionImage.NO_LEADER) {
                byLeader.computeIfAbsent(leader, _ -> new HashSet<>()).add(partition);
            }
        }
        List<CompletionStage<Map<TopicPartition, Long>>> answers = new ArrayList<>();
        byLeader.forEach((leader, led) -> answers.add(remote.read(leader, led)));
        Deadline deadline = Deadline.after(TIMEOUT);
        answers.forEach(answer -> deadline.await(answer).ifPresent(found::putAll));
        return found;
    }
}
