package io.ottla.actors.partition;

import io.ottla.actors.partition.state.FetchTrouble;
import io.ottla.actors.partition.state.StalledFollower;
import java.time.Duration;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * What a follower publishes of its fetching. Readable from any thread.
 *
 * @param leader the node that it follows
 * @param feed knows what goes wrong on the way to the leader
 * @param trouble why it cannot use what the leader sends; null while it can
 */
record FollowerStatus(int leader, LeaderFeed feed, @Nullable FetchTrouble trouble) {
    Optional<StalledFollower> stalled(TopicPartition partition, long nowMs) {
        return Optional.ofNullable(FetchTrouble.older(trouble, feed.trouble()))
                .filter(found -> nowMs - found.sinceMs() >= StalledFollower.LIMIT.toMillis())
                .map(found -> new StalledFollower(
                        partition, leader, Duration.ofMillis(nowMs - found.sinceMs()), found.reason()));
    }
}
