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
     * @param caughtUpMs the time from which its lag is measured; {@link Long#MIN_VALUE} for a follower that has not caught up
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

    /** The follower's log end offset; -1 until its first fetch. */
    long end() {
        return end;
    }

    long logStart() {
        return logStart;
    }

    /** Records a fetch, unless it is a late one from an earlier session. The fetch offset may be lower than the previous one. */
    void fetched(FollowerFetch fetch, long nowMs) {
        if (fetch.session() < session) {
            return;
        }
        if (fetch.fetchOffset() >= fetch.leaderEnd()) {
            caughtUpMs = nowMs;
            roundMs = 0;
        } else if (leaderEndThen != UNKNOWN && fetch.fetchOffset() >= leaderEndThen) {
            // The follower has reached the log end that the leader had at the previous fetch.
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

    /** How long the follower last took to reach the leader's log end as of its previous fetch; 0 if it was fully caught up. */
    long roundMs() {
        return roundMs;
    }

    /** Records that the follower has stopped fetching in this session. Ignored if it has begun a later session. */
    void leaves(long itsSession) {
        left |= itsSession >= session;
    }

    /** Records the follower's removal from the ISR. Unless it has the leader's whole log, only a new fetch shows that it keeps up. */
    void dropped() {
        caughtUpMs = Long.MIN_VALUE;
    }

    /** Whether the follower has stopped fetching and has not resumed. Its disk may have failed although its broker is alive. */
    boolean hasLeft() {
        return left;
    }

    /** Whether the follower's disk had room at its last fetch. */
    boolean hasRoom() {
        return hasRoom;
    }

    /** Records that the leader's log grows past {@code endBefore}. A follower at that offset was caught up until now. */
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
