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

    /** The key of what nodes sign and store. It comes from the cluster's secret. Ask anew each time. */
    NodeKey key();

    /** The key of the receipts of stored leases. Its seals outlast one replacement of the cluster's secret. Ask anew each time. */
    default NodeKey leaseKey() {
        return key();
    }

    /**
     * The key of the calls that are passed on to a node, once {@link #url} has found that node. Ask anew each time. For
     * this node's own id, it verifies the calls that arrive.
     */
    NodeKey callKey(int nodeId);

    /**
     * Runs a task when the cluster's secret has been replaced. The task signs with the new {@link #key} what it has stored under
     * the former one, which stays valid until the task has returned on every node. It may block, and is run again if it throws.
     */
    void onNewKey(Runnable signAgain);
}
