package io.ottla.actors.partition;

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
}
