package io.ottla.protocol.outbound;

import io.ottla.protocol.outbound.connection.MisdirectedException;

/**
 * How long one connection has brought only errors. Behind it may be a replaced process of the right node, so after a while the address is
 * resolved and connected to again. Not thread-safe.
 */
final class ErrorStreak {
    static final long LIMIT_MS = 5_000;

    private boolean failing;
    private long sinceMs;

    void succeeded() {
        failing = false;
    }

    /**
     * Notes a response with nothing but errors.
     *
     * @throws MisdirectedException once there has been no other for {@link #LIMIT_MS}
     */
    void failed(String error, long nowMs) {
        if (!failing) {
            failing = true;
            sinceMs = nowMs;
        } else if (nowMs - sinceMs >= LIMIT_MS) {
            throw new MisdirectedException(
                    "the connection has brought only errors for " + (nowMs - sinceMs) + " ms: " + error);
        }
    }
}
