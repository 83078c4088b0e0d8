package io.ottla.integration.rest;

import io.ottla.web.peer.NodeKey;
import io.ottla.web.peer.PeerNodes;
import java.net.ConnectException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** One of the proxies of this process, which all know each other. */
final class TestPeers implements PeerNodes {
    private static final NodeKey KEY = NodeKey.random();
    private static final Map<Integer, String> URLS = new ConcurrentHashMap<>();
    private static final AtomicInteger LAST_ID = new AtomicInteger();

    private final int id = LAST_ID.incrementAndGet();

    /** Its front listens here. */
    void listening(String url) {
        URLS.put(id, url);
    }

    String ownUrl() {
        return Objects.requireNonNull(URLS.get(id), "the front does not listen yet");
    }

    @Override
    public int ownId() {
        return id;
    }

    @Override
    public CompletionStage<String> url(int nodeId) {
        String url = URLS.get(nodeId);
        return url == null
                ? CompletableFuture.failedFuture(new ConnectException("there is no node " + nodeId))
                : CompletableFuture.completedFuture(url);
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
        return KEY;
    }
}
