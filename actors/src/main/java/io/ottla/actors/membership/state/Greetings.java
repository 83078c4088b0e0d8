package io.ottla.actors.membership.state;

import io.ottla.actors.remote.NodeAddress;
import io.ottla.limits.retry.Backoff;
import java.util.HashMap;
import java.util.Map;

/**
 * Paces a node's greetings. A probe of the port precedes a greeting, unless the peer has just answered. Probes that a busy peer
 * does not accept fill its queue, and would keep real connections out.
 *
 * <p>Not thread-safe. Times are milliseconds of a clock that never goes back.
 */
public final class Greetings {
    /** What a peer said counts for two seconds, so it is asked at least once a second. */
    private static final Backoff UNANSWERED = new Backoff(200, 1_000);

    private static final long FORGET_AFTER_MS = 60_000;

    private final Map<NodeAddress, Peer> peers = new HashMap<>();

    /** What to do about one address now. */
    public enum Step {
        WAIT,
        PROBE,
        HELLO
    }

    private static final class Peer {
        private boolean isProbed;
        private boolean hasAnswered;
        private long pauseMs;
        private long dueMs;

        void greeted(long nowMs) {
            pauseMs = UNANSWERED.nextMs(pauseMs);
            dueMs = nowMs + pauseMs;
        }
    }

    /** After {@link Step#PROBE}, the caller reports the outcome to {@link #probed}. */
    public Step next(NodeAddress address, long nowMs) {
        peers.values().removeIf(peer -> nowMs - peer.dueMs > FORGET_AFTER_MS);
        Peer peer = peers.get(address);
        if (peer == null) {
            peer = new Peer();
            peer.dueMs = nowMs;
            peers.put(address, peer);
        }
        if (peer.isProbed || nowMs < peer.dueMs) {
            return Step.WAIT;
        }
        peer.isProbed = !peer.hasAnswered || nowMs - peer.dueMs > UNANSWERED.longestMs();
        peer.hasAnswered = false;
        peer.greeted(nowMs);
        return peer.isProbed ? Step.PROBE : Step.HELLO;
    }

    /** A closed port has no queue to fill, so it is probed again at once. */
    public void probed(NodeAddress address, boolean isClosed, long nowMs) {
        Peer peer = peers.get(address);
        if (peer != null) {
            peer.isProbed = false;
            peer.pauseMs = isClosed ? 0 : peer.pauseMs;
            peer.dueMs = nowMs + peer.pauseMs;
        }
    }

    /** The node at this address has told where it stands. */
    public void answered(NodeAddress address, long nowMs) {
        Peer peer = peers.get(address);
        if (peer != null) {
            peer.hasAnswered = true;
            peer.pauseMs = 0;
            peer.dueMs = nowMs;
        }
    }
}
