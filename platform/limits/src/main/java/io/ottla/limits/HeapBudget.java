package io.ottla.limits;

/** The parts of the heap that callers can fill, on the Kafka port unless another is named. See docs/internals/memory.md. */
public enum HeapBudget {
    /** Open connections of clients. */
    CONNECTIONS(10),
    /** Parsed requests and their responses, until these are written. */
    REQUESTS(5),
    /** Connections of one listener that have not logged in. */
    PENDING_LOGINS(30),
    /** Login messages above the ordinary size, of one listener. */
    LARGE_LOGINS(64),
    /** The Kerberos logins that are remembered to detect a replay. */
    KERBEROS_REPLAYS(48),
    /** The fetch sessions of consumers. */
    FETCH_SESSIONS(16),
    /** The meters of quotas. */
    QUOTA_METERS(32),
    /** Unfinished TLS handshakes on the port for other nodes. */
    NODE_HANDSHAKES(32),
    /** HTTP connections that no handler works for, with the bytes that they have sent or not taken. */
    HTTP_CONNECTIONS(6),
    /** Large heads of HTTP requests. */
    HTTP_HEADS(16),
    /** HTTP requests that wait for the check of their password or token. */
    HTTP_LOGINS(64);

    private final int divisor;

    HeapBudget(int divisor) {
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

    /** How many things of this size fit, but no more than {@code most}. */
    public int count(long bytesEach, int most) {
        return (int) Math.max(1, Math.min(most, bytes() / bytesEach));
    }
}
