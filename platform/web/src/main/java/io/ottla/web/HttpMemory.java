package io.ottla.web;

import io.ottla.limits.heap.HeapShare;

/** The heap that callers can make a node's HTTP ports hold. All ports of a node share one. Thread-safe. */
public final class HttpMemory {
    final HeadBudget heads = new HeadBudget(System::nanoTime);
    final ConnectionBudget connections;

    /** Unused memory with the shares of this process. */
    public HttpMemory() {
        this(HeapShare.HTTP_CONNECTIONS.bytes());
    }

    HttpMemory(long connectionBytes) {
        connections = new ConnectionBudget(connectionBytes, System::nanoTime);
    }

    /** How many requests were refused for the size or the framing of their head or trailers. */
    public long refusedHeads() {
        return heads.refusals();
    }

    /** How many connections were closed and uploads refused to make room for others. */
    public long closedConnections() {
        return connections.closed();
    }
}
