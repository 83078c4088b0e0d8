package io.ottla.actors.controller.state.feed;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

/**
 * Tracks the metadata sent to each broker. A caught-up broker gets every commit at once. Lost updates are detected from
 * the position that the broker reports, and are resent.
 */
public final class FeedBook {
    /** Events count as lost, and are resent, when a broker that is behind has made no progress for this long. */
    static final long RESEND_TIMEOUT_MS = 1_000;

    /** The shortest time between two resends to a broker that reports a gap itself. */
    static final long RESEND_MS = 200;

    private final Map<Integer, Position> positions = new HashMap<>();

    /**
     * The state of the feed to one broker process.
     *
     * @param sent the last event that was sent to the broker
     * @param has the last event that the broker has reported
     * @param progressMs when the broker last made progress, or began to be behind
     * @param resentMs when events were last resent to the broker
     */
    private record Position(UUID incarnation, long sent, long has, long progressMs, long resentMs) {}

    /**
     * Records the position that a broker reports in a heartbeat response or its registration.
     *
     * @param has the last event that the broker has
     * @param committed the last committed event
     * @return the sequence number after which the caller must send all events; empty if nothing is due. Those events now count as sent
     */
    public OptionalLong told(int broker, UUID incarnation, long has, long committed, long nowMs) {
        Position before = positions.get(broker);
        if (before == null || !before.incarnation().equals(incarnation) || before.sent() < committed) {
            positions.put(broker, new Position(incarnation, committed, has, nowMs, nowMs));
            return has < committed ? OptionalLong.of(has) : OptionalLong.empty();
        }
        if (has > before.has()) {
            positions.put(broker, new Position(incarnation, committed, has, nowMs, before.resentMs()));
        } else if (has < committed && nowMs - before.progressMs() >= RESEND_TIMEOUT_MS) {
            positions.put(broker, new Position(incarnation, committed, has, nowMs, nowMs));
            return OptionalLong.of(has);
        }
        return OptionalLong.empty();
    }

    /** Records that a broker has received events that do not follow its image. The result has the same meaning as that of {@link #told}. */
    public OptionalLong missing(int broker, UUID incarnation, long has, long committed, long nowMs) {
        Position before = positions.get(broker);
        boolean justSent =
                before != null && before.incarnation().equals(incarnation) && nowMs - before.resentMs() < RESEND_MS;
        if (justSent || has >= committed) {
            return OptionalLong.empty();
        }
        positions.put(broker, new Position(incarnation, committed, has, nowMs, nowMs));
        return OptionalLong.of(has);
    }

    /**
     * Records a commit of events.
     *
     * @param after the last event before the commit
     * @param committed the last event of the commit
     * @return the brokers to send the new events to: those that have been sent all earlier events
     */
    public List<Integer> follow(long after, long committed, long nowMs) {
        List<Integer> due = new ArrayList<>();
        positions.replaceAll((broker, position) -> {
            if (position.sent() != after) {
                return position;
            }
            due.add(broker);
            long progressMs = position.has() >= after ? nowMs : position.progressMs();
            return new Position(position.incarnation(), committed, position.has(), progressMs, position.resentMs());
        });
        return due;
    }

    /** Forgets all brokers except these. */
    public void keep(Set<Integer> brokers) {
        positions.keySet().retainAll(brokers);
    }
}
