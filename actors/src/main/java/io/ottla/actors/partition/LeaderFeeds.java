package io.ottla.actors.partition;

import java.util.Map;

/**
 * The streams of fetches from this node to the leaders on other nodes, one for each node. Usable from any thread.
 */
public interface LeaderFeeds {
    /** Of a node that is alone. */
    LeaderFeeds NONE = (leader, leaderEpoch, follower) -> LeaderFeed.NONE;

    /**
     * Takes a follower into the stream to its leader's node. It fetches once it has said from where.
     *
     * @param leader the node that leads
     * @param leaderEpoch the epoch it leads in
     * @param follower whom to tell what the leader answers
     */
    LeaderFeed open(int leader, int leaderEpoch, PartitionHandle follower);

    /** The leaders' nodes that owe an answer or cannot be connected to, each with the {@code Uptime} since then. Takes no lock. */
    default Map<Integer, Long> silentLeaders() {
        return Map.of();
    }
}
