package io.ottla.limits.logging;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Writes warnings within a {@link LineLimit}, counts them all, and reports how many were suppressed. Thread-safe. */
public final class RateLimitedLog {
    private static final int LINES_PER_SECOND = 5;

    private final Consumer<String> log;
    private final LineLimit limit;
    private final AtomicLong count = new AtomicLong();
    private final AtomicLong suppressed = new AtomicLong();

    /** Passes a few lines a second to this log. */
    public RateLimitedLog(Consumer<String> log) {
        this(log, new LineLimit(LINES_PER_SECOND, Duration.ofSeconds(1)));
    }

    private RateLimitedLog(Consumer<String> log, LineLimit limit) {
        this.log = log;
        this.limit = limit;
    }

    /** Passes one line a minute to this log. */
    public static RateLimitedLog onceAMinute(Consumer<String> log) {
        return new RateLimitedLog(log, new LineLimit(1, Duration.ofMinutes(1)));
    }

    /** Writes a line, or suppresses it. */
    public void warn(long nowNanos, String message) {
        count.incrementAndGet();
        if (limit.next("", nowNanos) != LineLimit.Line.FULL) {
            suppressed.incrementAndGet();
            return;
        }
        long notWritten = suppressed.getAndSet(0);
        log.accept(notWritten > 0 ? message + " (" + notWritten + " similar warnings suppressed)" : message);
    }

    /** All warnings so far, written or not. */
    public long count() {
        return count.get();
    }
}
