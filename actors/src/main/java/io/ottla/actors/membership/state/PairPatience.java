package io.ottla.actors.membership.state;

import io.ottla.actors.remote.NodeAddress;
import io.ottla.limits.retry.Backoff;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongUnaryOperator;

/**
 * Limits how long this node and a peer that it cannot reach may block a join, leave or hand-over (safety rule M3). The wait is 10 s by
 * default, and doubles each time that it is over.
 *
 * <p>Not thread-safe. Times are milliseconds of a clock that never goes back.
 */
public final class PairPatience {
    static final long FIRST_MS = 10_000;
    private static final Backoff BACKOFF = new Backoff(FIRST_MS, 600_000);

    private final LongUnaryOperator stretch;
    private final Map<NodeAddress, Long> blockingSinceMs = new HashMap<>();
    private long patienceMs = FIRST_MS;

    /** {@code stretch} turns a default wait into this node's. */
    public PairPatience(LongUnaryOperator stretch) {
        this.stretch = stretch;
    }

    /** Only these peers still block something. The wait for any other begins anew. */
    public void keepOnly(Set<NodeAddress> blocking) {
        blockingSinceMs.keySet().retainAll(blocking);
    }

    /** Something waits for this node and the peer. Returns whether one of them has to go now. */
    public boolean isOver(NodeAddress peer, long nowMs) {
        if (nowMs - blockingSinceMs.computeIfAbsent(peer, _ -> nowMs) < stretch.applyAsLong(patienceMs)) {
            return false;
        }
        blockingSinceMs.clear();
        patienceMs = BACKOFF.nextMs(patienceMs);
        return true;
    }
}
