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
    private boolean flowing;
    private Optional<String> trouble = Optional.empty();

    /** The leader has given records. */
    public void gave(long nowMs) {
        flowing = true;
        pauseMs = 0;
        dueMs = nowMs;
    }

    /** The leader had nothing. With {@code pauses}, the next fetch waits here instead of at the leader. */
    public void wasEmpty(boolean pauses, long nowMs) {
        emptyAtMs = nowMs;
        trouble = Optional.empty();
        flowing = false;
        pauseMs = pauses ? nextPause(FIRST_PAUSE_MS) : 0;
        dueMs = nowMs + pauseMs;
    }

    /** The leader, or one of its partitions, cannot deliver. */
    public void failed(String reason, long nowMs) {
        trouble = Optional.of(reason);
        flowing = false;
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
    public boolean isFlowing() {
        return flowing;
    }

    /** Whether it was found empty after this time. */
    public boolean wasEmptyAfter(long timeMs) {
        return emptyAtMs > timeMs;
    }

    /** Its last failure, unless it has worked since. */
    public Optional<String> trouble() {
        return flowing ? Optional.empty() : trouble;
    }
}
