package io.ottla.http.rest;

import io.ottla.web.peer.NodeKey;
import io.ottla.web.peer.PeerNodes;
import java.net.ConnectException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A node without others. */
public final class LonePeer implements PeerNodes {
    private final NodeKey key = NodeKey.random();

    @Override
    public int ownId() {
        return 1;
    }

    @Override
    public CompletionStage<String> url(int nodeId) {
        return CompletableFuture.failedFuture(new ConnectException("there is no node " + nodeId));
    }

    @Override
    public NodeKey callKey(int nodeId) {
        return key();
    }

    @Override
    public void onNewKey(Runnable signAgain) {
        // The key never changes.
    }

    @Override
    public NodeKey key() {
        return key;
    }
}
