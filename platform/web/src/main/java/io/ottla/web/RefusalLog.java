package io.ottla.web;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the refusals of one kind, and logs at most one a minute. Thread-safe. */
final class RefusalLog {
    private static final Logger log = LoggerFactory.getLogger(RefusalLog.class);
    private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final String action;
    private final LongSupplier nanos;
    private long count;
    private long nextLogNanos;

    /** {@code action} begins the line, such as "Refused an HTTP request". */
    RefusalLog(String action, LongSupplier nanos) {
        this.action = action;
        this.nanos = nanos;
        nextLogNanos = nanos.getAsLong();
    }

    synchronized void refused(String client, String reason) {
        count++;
        long now = nanos.getAsLong();
        if (now - nextLogNanos >= 0) {
            nextLogNanos = now + INTERVAL_NANOS;
            log.warn("{} of {} ({} so far, at most one a minute is logged): {}", action, client, count, reason);
        }
    }

    synchronized long count() {
        return count;
    }
}
