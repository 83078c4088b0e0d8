package io.ottla.mirror.flow;

import static java.util.Objects.requireNonNull;

import io.ottla.mirror.flow.progress.CopyEnd;
import io.ottla.mirror.flow.progress.PartitionProgress;
import io.ottla.mirror.flow.progress.TopicIds;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.TopicPartition;

/**
 * What one {@link CopyStream} copies.
 *
 * @param topicIds the source partitions, each with the ids of its topic in both clusters
 * @param log only for the task's thread
 * @param syncTopicExists while it is false, no syncs are sent, because each send would wait for the topic
 */
record CopyPlan(
        Flow flow,
        Share share,
        Map<TopicPartition, TopicIds> topicIds,
        String sourceId,
        boolean besideMirrorMaker,
        StoppedPartitions stopped,
        ProgressLog log,
        AtomicBoolean syncTopicExists) {
    TopicIds ids(TopicPartition partition) {
        return requireNonNull(topicIds.get(partition));
    }

    PartitionProgress progress(TopicPartition partition, long offset, int epoch, CopyEnd copy) {
        return new PartitionProgress(
                offset,
                epoch,
                ids(partition),
                sourceId,
                copy,
                flow.rules().settings.hasOwnAliases());
    }

    /** Ends a stream without failing its task, which then plans the next one. */
    static final class Outdated extends RuntimeException {}
}
