package io.ottla.coordinators.share.state;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/** The oldest job that any share group has not finished, for each partition of the cluster that a group works on. Immutable. */
public final class OldestJobs {
    private final Map<Uuid, Job[]> byTopic;

    /** The group that is furthest behind, and its start offset. */
    public record Job(String group, long offset) {}

    private record Queue(String group, Uuid topicId) {}

    private OldestJobs(Map<Uuid, Job[]> byTopic) {
        this.byTopic = byTopic;
    }

    /**
     * Those of all the cluster's states. A group has finished nothing in a partition that it has not fetched from, such as an added one.
     *
     * @param partitions how many a topic has; 0 if it is gone
     */
    public static OldestJobs of(List<QueueStart> starts, ToIntFunction<Uuid> partitions) {
        Map<Queue, Map<Integer, Long>> queues = new HashMap<>();
        for (QueueStart start : starts) {
            SharePartitionId id = SharePartitionId.parse(start.id()).orElseThrow();
            queues.computeIfAbsent(new Queue(id.group(), id.topicId()), queue -> new HashMap<>())
                    .put(id.partition(), Math.max(0, start.offset()));
        }
        Map<Uuid, Job[]> byTopic = new HashMap<>();
        queues.forEach((queue, offsets) -> {
            Job[] oldest = byTopic.computeIfAbsent(queue.topicId(), topic -> new Job[partitions.applyAsInt(topic)]);
            for (int partition = 0; partition < oldest.length; partition++) {
                long offset = offsets.getOrDefault(partition, 0L);
                if (oldest[partition] == null || offset < oldest[partition].offset()) {
                    oldest[partition] = new Job(queue.group(), offset);
                }
            }
        });
        return new OldestJobs(byTopic);
    }

    /** Empty if no group works on the partition's topic. */
    public Optional<Job> in(TopicIdPartition partition) {
        return Optional.ofNullable(byTopic.get(partition.topicId()))
                .filter(oldest -> oldest.length > 0)
                .map(oldest -> partition.partition() < oldest.length
                        ? oldest[partition.partition()]
                        : new Job(oldest[0].group(), 0));
    }
}
