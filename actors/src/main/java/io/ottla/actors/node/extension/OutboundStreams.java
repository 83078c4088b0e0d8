package io.ottla.actors.node.extension;

import io.ottla.actors.partition.LeaderFeeds;
import io.ottla.actors.partition.SourceFeeds;

/**
 * A node's streams to other nodes over the Kafka protocol.
 *
 * @param leaders streams of fetches to the leaders of what it follows
 * @param sources streams of fetches to the clusters that it mirrors
 */
public record OutboundStreams(LeaderFeeds leaders, SourceFeeds sources) {
    /** Of a node that is alone. */
    public static final OutboundStreams NONE = new OutboundStreams(LeaderFeeds.NONE, SourceFeeds.NONE);
}
