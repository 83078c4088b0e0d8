package io.ottla.actors.courier.state;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The letters that wait for each peer. A peer is <i>in step</i> while its bundles arrive and say that it gets this node's. Only
 * such a peer gets letters in bundles, so a fault brings back the single messages.
 *
 * <p>Not thread-safe. Times are milliseconds of a clock that never goes back.
 *
 * @param <A> the address of a peer
 * @param <L> a letter
 */
public final class Outboxes<A, L> {
    /** The time between two ticks, and between two heartbeats of Akka's failure detector. */
    public static final long INTERVAL_MS = 300;

    /** A peer sends at least one bundle in two intervals. */
    static final long FRESH_MS = 2 * INTERVAL_MS + 100;

    static final int MAX_WAITING = 8;

    private final Map<A, Outbox> outboxes = new HashMap<>();

    /**
     * A bundle to send now.
     *
     * @param uid the incarnation of the peer
     * @param hears whether this node gets the peer's bundles
     */
    public record Departure<A, L>(A to, long uid, boolean hears, List<L> letters) {}

    private final class Outbox {
        private final A to;
        private final long uid;
        private final List<L> waiting = new ArrayList<>();
        private long heardUntilMs = Long.MIN_VALUE;
        private boolean hearsThisNode;
        private boolean sentSinceTick;

        Outbox(A to, long uid) {
            this.to = to;
            this.uid = uid;
        }

        boolean isInStep(long nowMs) {
            return hearsThisNode && nowMs <= heardUntilMs;
        }

        Departure<A, L> depart(long nowMs) {
            var departure = new Departure<>(to, uid, nowMs <= heardUntilMs, List.copyOf(waiting));
            waiting.clear();
            return departure;
        }
    }

    /** These are the peers now, with their incarnations. Letters for any other are dropped; their senders repeat them. */
    public void peers(Map<A, Long> uids) {
        outboxes.values().removeIf(outbox -> !Long.valueOf(outbox.uid).equals(uids.get(outbox.to)));
        uids.forEach((address, uid) -> outboxes.computeIfAbsent(address, to -> new Outbox(to, uid)));
    }

    /** A bundle has arrived. Returns whether it proves that the peer and this node reach each other. */
    public boolean heard(A from, long uid, boolean hearsThisNode, long nowMs) {
        Outbox outbox = outboxes.get(from);
        if (outbox == null || outbox.uid != uid) {
            return false;
        }
        outbox.heardUntilMs = nowMs + FRESH_MS;
        outbox.hearsThisNode = hearsThisNode;
        return hearsThisNode;
    }

    /** Keeps a letter for the peer's next bundle. Returns false if the letter has to travel alone. */
    public boolean hold(A to, L letter, long nowMs) {
        Outbox outbox = outboxes.get(to);
        return outbox != null
                && outbox.isInStep(nowMs)
                && outbox.waiting.size() < MAX_WAITING
                && outbox.waiting.add(letter);
    }

    /** The bundle of an urgent letter and those that wait. It is empty if the letter has to travel alone. */
    public Optional<Departure<A, L>> send(A to, L letter, long nowMs) {
        Outbox outbox = outboxes.get(to);
        if (outbox == null || !outbox.isInStep(nowMs)) {
            return Optional.empty();
        }
        outbox.waiting.add(letter);
        outbox.sentSinceTick = true;
        return Optional.of(outbox.depart(nowMs));
    }

    /** An interval has passed. Returns a bundle for each peer that got none during it. */
    public List<Departure<A, L>> tick(long nowMs) {
        List<Departure<A, L>> due = new ArrayList<>();
        for (Outbox outbox : outboxes.values()) {
            if (!outbox.sentSinceTick) {
                due.add(outbox.depart(nowMs));
            }
            outbox.sentSinceTick = false;
        }
        return due;
    }

    /** How many peers are in step. */
    public int inStep(long nowMs) {
        int count = 0;
        for (Outbox outbox : outboxes.values()) {
            count += outbox.isInStep(nowMs) ? 1 : 0;
        }
        return count;
    }
}
