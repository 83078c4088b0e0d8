package io.ottla.coordinators.runtime;

import io.ottla.limits.retry.Backoff;

/**
 * The backoff before a failed shard restarts, so that repeated failures do not keep the disk busy with replays. It
 * resets after a shard has run for 60 s.
 */
final class RestartPace {
    private static final Backoff BACKOFF = new Backoff(200, 10_000);
    private static final long LASTING_MS = 60_000L;

    private long begunMs;
    private long lastPauseMs;

    /** A shard begins, by the steady clock. */
    void begun(long nowMs) {
        begunMs = nowMs;
    }

    /** It has given up. Returns after how many milliseconds the next may begin. */
    long pauseMs(long nowMs) {
        lastPauseMs = BACKOFF.nextMs(nowMs - begunMs >= LASTING_MS ? 0 : lastPauseMs);
        return lastPauseMs;
    }
}
