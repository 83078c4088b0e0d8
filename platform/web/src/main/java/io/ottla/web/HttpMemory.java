package io.ottla.web;

/** The heap that callers can make a node's HTTP ports hold. All ports of a node share one. Thread-safe. */
public final class HttpMemory {
    /** The shares of the heap. docs/limits.md adds them up with those of the other ports. */
    public enum Share {
        /** Connections that no handler works for, with the bytes that they have sent or not taken. */
        CONNECTIONS(6),
        /** Large request heads. */
        HEADS(16),
        /** Requests that wait for the check of their password or token. */
        LOGINS(64);

        private final int divisor;

        Share(int divisor) {
            this.divisor = divisor;
        }

        /** The bytes of this share in a heap of so many. */
        public long of(long heapBytes) {
            return heapBytes / divisor;
        }

        /** The bytes of this share in this process. */
        public long bytes() {
            return of(Runtime.getRuntime().maxMemory());
        }
    }

    final HeadBudget heads = new HeadBudget(System::nanoTime);
    final ConnectionBudget connections;

    /** Unused memory with the shares of this process. */
    public HttpMemory() {
        this(Share.CONNECTIONS.bytes());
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
