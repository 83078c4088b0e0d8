package io.ottla.actors.node;

import io.ottla.actors.partition.LeaderFeeds;
import io.ottla.actors.partition.SourceFeeds;
import io.ottla.actors.transaction.RemoteTransactions;

/**
 * A node's streams to other nodes over the Kafka protocol.
 *
 * @param leaders streams of fetches to the leaders of what it follows
 * @param transactions markers and checks of transactions
 * @param sources streams of fetches to the clusters that it mirrors
 */
public record OutboundStreams(LeaderFeeds leaders, RemoteTransactions transactions, SourceFeeds sources) {
    /** Of a node that is alone. */
    public static final OutboundStreams NONE =
            new OutboundStreams(LeaderFeeds.NONE, RemoteTransactions.NONE, SourceFeeds.NONE);
}
