package io.ottla.actors.partition;

import java.util.Map;

/**
 * The streams of fetches from this node to the leaders on other nodes. Usable from any thread.
 */
public interface LeaderFeeds {
    /** Opens only empty feeds; for a node without peers. */
    LeaderFeeds NONE = (leader, leaderEpoch, follower) -> LeaderFeed.NONE;

    /**
     * Adds a follower to a stream to its leader's node. Fetching begins with its first {@link LeaderFeed#fetch}.
     *
     * @param leader the node that leads
     * @param leaderEpoch the epoch it leads in
     * @param follower receives the leader's responses
     */
    LeaderFeed open(int leader, int leaderEpoch, PartitionHandle follower);

    /**
     * The leader nodes that have not answered a request or cannot be connected to, each with the {@code Uptime} at which that began. Takes
     * no lock.
     */
    default Map<Integer, Long> silentLeaders() {
        return Map.of();
    }
}
