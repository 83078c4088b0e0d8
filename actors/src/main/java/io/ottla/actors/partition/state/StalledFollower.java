package io.ottla.actors.partition.state;

import java.time.Duration;
import org.apache.kafka.common.TopicPartition;

/**
 * A replica on this node that follows a leader and has had no successful fetch for {@link #LIMIT}. An idle partition and one that a throttle holds
 * back are not stalled.
 *
 * @param leader the node that it follows
 * @param duration the time without a successful fetch
 * @param reason the cause, in one line
 */
public record StalledFollower(TopicPartition partition, int leader, Duration duration, String reason) {
    /** Longer than an election or a leader's restart takes. */
    public static final Duration LIMIT = Duration.ofSeconds(10);
}
