package io.ottla.actors.cleaning;

import io.ottla.limits.retry.Backoff;
import java.time.Duration;

/**
 * When a log is compacted again after attempts that did not succeed. The pause begins at {@code log.cleaner.backoff.ms} and doubles.
 *
 * @param attempts how many in a row did not succeed
 * @param pauseMs the pause after the last of them
 * @param endedAtMs when the last of them ended
 */
record Retry(int attempts, long pauseMs, long endedAtMs) {
    static final Retry NONE = new Retry(0, 0, 0);

    /** The longest pause after an error, which seldom passes by itself. */
    static final Duration AFTER_ERROR = Duration.ofHours(1);

    /** The longest pause after a full disk or a change of the log. */
    static final Duration AFTER_SETBACK = Duration.ofMinutes(1);

    /** One more attempt has not succeeded. */
    Retry next(long nowMs, Duration backoff, Duration longest) {
        long doubledMs = new Backoff(backoff.toMillis(), longest.toMillis()).nextMs(pauseMs);
        return new Retry(attempts + 1, Math.max(backoff.toMillis(), doubledMs), nowMs);
    }

    boolean isDue(long nowMs) {
        return nowMs - endedAtMs >= pauseMs;
    }
}
