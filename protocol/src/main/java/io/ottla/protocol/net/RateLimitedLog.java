package io.ottla.protocol.net;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;

/** Limits warnings that clients can trigger to a few per second, and reports how many were suppressed. Thread-safe. */
public final class RateLimitedLog {
    private static final int LINES_PER_SECOND = 5;

    private final Logger log;
    private final AtomicLong second = new AtomicLong(Long.MIN_VALUE);
    private final AtomicInteger linesThisSecond = new AtomicInteger();
    private final AtomicLong suppressed = new AtomicLong();

    /** Writes to this logger. */
    public RateLimitedLog(Logger log) {
        this.log = log;
    }

    /** Writes a line, or counts it. */
    public void warn(long nowNanos, String message) {
        long now = TimeUnit.NANOSECONDS.toSeconds(nowNanos);
        if (second.getAndSet(now) != now) {
            linesThisSecond.set(0);
        }
        if (linesThisSecond.incrementAndGet() > LINES_PER_SECOND) {
            suppressed.incrementAndGet();
            return;
        }
        long notWritten = suppressed.getAndSet(0);
        if (notWritten > 0) {
            log.warn("{} ({} similar warnings suppressed)", message, notWritten);
        } else {
            log.warn("{}", message);
        }
    }
}
