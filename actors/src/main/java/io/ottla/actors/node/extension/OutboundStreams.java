package io.ottla.actors.node.extension;

import io.ottla.actors.checking.OtherReplicas;
import io.ottla.actors.partition.LeaderFeeds;
import io.ottla.actors.partition.SourceFeeds;

/**
 * A node's streams to other nodes over the Kafka protocol.
 *
 * @param leaders streams of fetches to the leaders of what it follows
 * @param sources streams of fetches to the clusters that it mirrors
 * @param others reads for the repair of its logs
 */
public record OutboundStreams(LeaderFeeds leaders, SourceFeeds sources, OtherReplicas others) {
    /** No streams; for a node without peers. */
    public static final OutboundStreams NONE =
            new OutboundStreams(LeaderFeeds.NONE, SourceFeeds.NONE, OtherReplicas.NONE);
}
