package io.ottla.mirror.flow;

import io.ottla.mirror.job.Problems;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;

/** Partitions that a task leaves out for a minute after they failed, so that the others continue. Thread-safe. */
final class StoppedPartitions {
    private static final Duration PAUSE = Duration.ofMinutes(1);

    private final Map<TopicPartition, Long> since = new ConcurrentHashMap<>();
    private final Map<TopicPartition, Long> refusedOffsets = new ConcurrentHashMap<>();
    private final Problems problems;

    StoppedPartitions(Problems problems) {
        this.problems = problems;
    }

    void stop(TopicPartition partition, Throwable cause) {
        stop(partition, Problems.describe(cause));
    }

    /** Stops a partition because of the record at this offset. */
    void refused(TopicPartition partition, long offset, Throwable cause) {
        refusedOffsets.put(partition, offset);
        stop(partition, "offset " + offset + " cannot be copied: " + Problems.describe(cause));
    }

    private void stop(TopicPartition partition, String reason) {
        since.keySet().removeIf(other -> !contains(other));
        since.put(partition, System.nanoTime());
        problems.report("partition " + partition, "stopped, retrying every minute: " + reason);
    }

    Optional<Long> refusedOffset(TopicPartition partition) {
        return Optional.ofNullable(refusedOffsets.get(partition));
    }

    void copied(TopicPartition partition, long lastOffset) {
        problems.clear("transaction in " + partition);
        if (lastOffset >= refusedOffsets.getOrDefault(partition, 0L) && !contains(partition)) {
            refusedOffsets.remove(partition);
            problems.clear("partition " + partition);
        }
    }

    boolean contains(TopicPartition partition) {
        Long stoppedAt = since.get(partition);
        return stoppedAt != null && System.nanoTime() - stoppedAt < PAUSE.toNanos();
    }
}
