package io.ottla.actors.partition;

import io.ottla.actors.partition.state.FetchTrouble;
import io.ottla.actors.partition.state.StalledFollower;
import java.time.Duration;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The fetch status that a follower publishes. Readable from any thread.
 *
 * @param leader the node that it follows
 * @param feed reports failures of the connection and errors from the leader
 * @param trouble why the follower cannot use the leader's responses; null while it can
 */
record FollowerStatus(int leader, LeaderFeed feed, @Nullable FetchTrouble trouble) {
    Optional<StalledFollower> stalled(TopicPartition partition, long nowMs) {
        return Optional.ofNullable(FetchTrouble.older(trouble, feed.trouble()))
                .filter(found -> nowMs - found.sinceMs() >= StalledFollower.LIMIT.toMillis())
                .map(found -> new StalledFollower(
                        partition, leader, Duration.ofMillis(nowMs - found.sinceMs()), found.reason()));
    }
}
