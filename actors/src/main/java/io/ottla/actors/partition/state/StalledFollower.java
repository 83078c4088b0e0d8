package io.ottla.actors.partition.state;

import java.time.Duration;
import org.apache.kafka.common.TopicPartition;

/**
 * A replica on this node that follows a leader and has had no successful fetch for {@link #LIMIT}. An idle partition and one that a throttle holds
 * back are not stalled.
 *
 * @param leader the node that it follows
 * @param duration how long it has had none
 * @param reason the cause, in one line
 */
public record StalledFollower(TopicPartition partition, int leader, Duration duration, String reason) {
    /** Elections and restarts of a leader take less. */
    public static final Duration LIMIT = Duration.ofSeconds(10);
}
