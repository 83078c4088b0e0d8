package io.ottla.http.rest.queue.state;

import java.util.Optional;

/** When a member asks one leader for records: at once while it has some, and after growing pauses while it has none or fails. */
public final class FetchBackoff {
    static final long FIRST_PAUSE_MS = 2;
    static final long FIRST_PAUSE_AFTER_FAILURE_MS = 50;
    static final long MAX_PAUSE_MS = 200;

    private long pauseMs;
    private long dueMs = Long.MIN_VALUE;
    private long emptyAtMs = Long.MIN_VALUE;
    private boolean hasRecords;
    private Optional<String> trouble = Optional.empty();

    /** Notes that the leader has returned records. */
    public void hadRecords(long nowMs) {
        hasRecords = true;
        pauseMs = 0;
        dueMs = nowMs;
    }

    /** Notes that the leader had no records. With {@code pauses}, the member pauses before the next fetch; otherwise that fetch waits at the leader. */
    public void wasEmpty(boolean pauses, long nowMs) {
        emptyAtMs = nowMs;
        trouble = Optional.empty();
        hasRecords = false;
        pauseMs = pauses ? nextPause(FIRST_PAUSE_MS) : 0;
        dueMs = nowMs + pauseMs;
    }

    /** Notes that the leader, or one of its partitions, cannot deliver. */
    public void failed(String reason, long nowMs) {
        trouble = Optional.of(reason);
        hasRecords = false;
        pauseMs = nextPause(FIRST_PAUSE_AFTER_FAILURE_MS);
        dueMs = nowMs + pauseMs;
    }

    private long nextPause(long leastMs) {
        return Math.min(MAX_PAUSE_MS, Math.max(leastMs, 2 * pauseMs));
    }

    /** When the leader may be asked again. */
    public long dueMs() {
        return dueMs;
    }

    /** Whether its last answer had records. */
    public boolean hasRecords() {
        return hasRecords;
    }

    /** Whether it was found empty after this time. */
    public boolean wasEmptyAfter(long timeMs) {
        return emptyAtMs > timeMs;
    }

    /** Its last failure, unless it has worked since. */
    public Optional<String> trouble() {
        return hasRecords ? Optional.empty() : trouble;
    }
}
