package io.ottla.actors.membership.state;

import io.ottla.actors.time.Backoff;

/**
 * Limits how long two mutually unreachable members can block a join, leave or hand-over (safety rule M3). The younger
 * is downed after 10 s, and so is a controller that keeps the other from leading; the wait doubles the next time.
 *
 * <p>Not thread-safe. Times are milliseconds of a clock that never goes back.
 */
public final class PairPatience {
    static final long FIRST_MS = 10_000;
    static final long LAST_MS = 600_000;

    private static final Backoff BACKOFF = new Backoff(FIRST_MS, LAST_MS);
    private static final long NOTHING_WAITS = -1;

    private long waitingSinceMs = NOTHING_WAITS;
    private long patienceMs = FIRST_MS;

    /**
     * Whether one of the pair has to go now.
     *
     * @param othersWait whether a member or a partition waits while the two lack each other
     */
    public boolean isOver(boolean othersWait, long nowMs) {
        if (!othersWait) {
            waitingSinceMs = NOTHING_WAITS;
            return false;
        }
        if (waitingSinceMs == NOTHING_WAITS) {
            waitingSinceMs = nowMs;
        }
        if (nowMs - waitingSinceMs < patienceMs) {
            return false;
        }
        waitingSinceMs = NOTHING_WAITS;
        patienceMs = BACKOFF.nextMs(patienceMs);
        return true;
    }
}
