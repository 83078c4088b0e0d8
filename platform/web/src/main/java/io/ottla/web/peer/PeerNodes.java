package io.ottla.web.peer;

import java.util.concurrent.CompletionStage;

/**
 * The nodes that serve one REST proxy together. This information does not come from Kafka topics, because any client of
 * the cluster can write to those. Thread-safe.
 */
public interface PeerNodes {
    /** The id of this node. */
    int ownId();

    /**
     * Where the HTTP port of a node is, without a slash at the end: {@code https://10.0.0.3:8080}. Fails if the node cannot be
     * reached now.
     */
    CompletionStage<String> url(int nodeId);

    /** What this node seals with, and by which it knows what another has sealed. Ask anew each time. */
    NodeKey key();
}
