package io.ottla.parts.worker;

import io.ottla.clients.RetryPauses;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** When a {@link ChildJvm} that has exited may start again. Used by one thread at a time. */
public final class RestartTimer {
    private static final Logger log = LoggerFactory.getLogger(RestartTimer.class);

    private final RetryPauses backoff;
    private long dueMs = Threads.nowMs();

    /** A timer that allows the first start at once. */
    public RestartTimer(RetryPauses backoff) {
        this.backoff = backoff;
    }

    /** Logs the end of a run, and begins the next pause. */
    public void exited(String reason, long uptimeMs) {
        long pauseMs = backoff.afterFailure(uptimeMs);
        delay(pauseMs);
        log.warn("{}; restarting the process in {} ms", reason, pauseMs);
    }

    /** Allows the next start only after this time. */
    public void delay(long millis) {
        dueMs = Threads.nowMs() + millis;
    }

    /** The rest of the pause; 0 if a start is due. */
    public long remainingMs() {
        return Math.max(0, dueMs - Threads.nowMs());
    }
}
