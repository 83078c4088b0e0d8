package io.ottla.actors.partition.state;

/** The replication progress of one follower in the current leader epoch. */
final class FollowerProgress {
    private static final long UNKNOWN = -1;

    private final int id;
    private long brokerEpoch = UNKNOWN;
    private long session = UNKNOWN;
    private long end = UNKNOWN;
    private long logStart = UNKNOWN;
    private long caughtUpMs;
    private long fetchedMs;
    private long roundMs;
    private long leaderEndThen = UNKNOWN;
    private boolean left;
    private boolean hasRoom = true;

    /**
     * A follower that has not fetched yet.
     *
     * @param caughtUpMs since when it counts as behind; {@link Long#MIN_VALUE} for one that never had everything
     */
    FollowerProgress(int id, long caughtUpMs) {
        this.id = id;
        this.caughtUpMs = caughtUpMs;
    }

    int id() {
        return id;
    }

    long brokerEpoch() {
        return brokerEpoch;
    }

    /** It has everything below; -1 until it fetches. */
    long end() {
        return end;
    }

    long logStart() {
        return logStart;
    }

    /** Takes a fetch in, unless it is of an earlier session and came late. What the follower says it has may also be less than before. */
    void fetched(FollowerFetch fetch, long nowMs) {
        if (fetch.session() < session) {
            return;
        }
        if (fetch.fetchOffset() >= fetch.leaderEnd()) {
            caughtUpMs = nowMs;
            roundMs = 0;
        } else if (leaderEndThen != UNKNOWN && fetch.fetchOffset() >= leaderEndThen) {
            // It now has what there was when it fetched before.
            caughtUpMs = Math.max(caughtUpMs, fetchedMs);
            roundMs = nowMs - fetchedMs;
        }
        session = fetch.session();
        left = false;
        hasRoom = fetch.hasRoom();
        end = fetch.fetchOffset();
        logStart = fetch.logStartOffset();
        brokerEpoch = fetch.brokerEpoch();
        leaderEndThen = fetch.leaderEnd();
        fetchedMs = nowMs;
    }

    /** When it last named its position. */
    long fetchedMs() {
        return fetchedMs;
    }

    /** How long it last took to get what there was at its fetch before; 0 if it then had everything. */
    long roundMs() {
        return roundMs;
    }

    /** It fetches no more in this session. Nothing follows from that if it has begun a later one. */
    void leaves(long itsSession) {
        left |= itsSession >= session;
    }

    /** It has left the ISR. Unless it has the leader's whole log, only a new fetch shows that it keeps up. */
    void dropped() {
        caughtUpMs = Long.MIN_VALUE;
    }

    /** Whether it has stopped fetching, and not begun again: its disk may have failed, though its broker serves. */
    boolean hasLeft() {
        return left;
    }

    /** Whether it can append, as far as it has said. */
    boolean hasRoom() {
        return hasRoom;
    }

    /** The leader's log grows past this end, which the follower had reached: until this moment it was not behind. */
    void leaderGrows(long endBefore, long nowMs) {
        if (end == endBefore) {
            caughtUpMs = Math.max(caughtUpMs, nowMs);
        }
    }

    /** Whether the follower is caught up, or was within the last {@code maxLagMs}. */
    boolean keepsUp(long leaderEnd, long nowMs, long maxLagMs) {
        return end >= leaderEnd || (caughtUpMs != Long.MIN_VALUE && nowMs - caughtUpMs <= maxLagMs);
    }
}
