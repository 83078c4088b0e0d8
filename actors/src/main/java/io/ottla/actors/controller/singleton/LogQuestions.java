package io.ottla.actors.controller.singleton;

import io.ottla.actors.controller.state.partition.ReportedLogs;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import java.util.HashSet;
import java.util.Set;

/** Says which brokers to ask for their logs, and when (safety rule M13). Part of {@link BrokerWatch}. */
final class LogQuestions {
    private static final long AGAIN_MS = 1_000;

    private MetadataImage examined = MetadataImage.EMPTY;
    private Set<Integer> brokers = Set.of();
    private long askedMs;

    /** The replicas of partitions without a leader: after each change of leaders or brokers, and then once a second. */
    Set<Integer> due(MetadataImage image, long nowMs) {
        if (!image.hasPlacementOf(examined)) {
            brokers = replicasWithoutLeader(image);
        } else if (nowMs - askedMs < AGAIN_MS) {
            return Set.of();
        }
        examined = image;
        askedMs = nowMs;
        return brokers;
    }

    private static Set<Integer> replicasWithoutLeader(MetadataImage image) {
        Set<Integer> brokers = new HashSet<>();
        for (TopicImage topic : image.topics().all()) {
            for (PartitionImage partition : topic.partitions()) {
                if (ReportedLogs.areWanted(partition)) {
                    brokers.addAll(partition.replicas());
                }
            }
        }
        return brokers;
    }
}
