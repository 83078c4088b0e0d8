package io.ottla.actors.checking;

import java.util.SplittableRandom;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Gives each segment of each node its own moment in the period, by a hash and the time of day. So the work is spread evenly, replicas
 * are read at different times, and a restart repeats nothing. Pure.
 */
record CheckSchedule(int nodeId, long periodMs) {
    /** Whether the segment's moment lies in {@code (afterMs, untilMs]}. */
    boolean isDue(TopicIdPartition partition, long baseOffset, long afterMs, long untilMs) {
        long name = partition.topicId().getMostSignificantBits()
                ^ partition.topicId().getLeastSignificantBits();
        long phaseMs = Math.floorMod(mix(mix(mix(name + nodeId) + partition.partition()) + baseOffset), periodMs);
        return Math.floorDiv(untilMs - phaseMs, periodMs) > Math.floorDiv(afterMs - phaseMs, periodMs);
    }

    /** The least rate at which so many bytes are read in half of the period. */
    double leastBytesPerSecond(long bytes) {
        return 2_000.0 * bytes / periodMs;
    }

    private static long mix(long value) {
        return new SplittableRandom(value).nextLong();
    }
}
