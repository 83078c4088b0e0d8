package io.ottla.limits.logging;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the log lines that callers can cause. Each source, such as a principal, has its own allowance, so that one cannot hide the
 * lines of another. Thread-safe.
 */
public final class LineLimit {
    /** Further sources of the same period share one allowance. */
    static final int MAX_SOURCES = 32;

    /** What to write for an event. */
    public enum Line {
        FULL,
        /** The first one beyond the allowance: the place for a note that the source's further lines are left out. */
        NOTICE,
        NONE
    }

    private final int lines;
    private final long periodNanos;
    private final Map<String, Long> written = new HashMap<>();
    private long startNanos;

    /** So many lines for each source in a period, which begins with its first line. */
    public LineLimit(int lines, Duration period) {
        this.lines = lines;
        this.periodNanos = period.toNanos();
    }

    /** Counts an event of this source. */
    public synchronized Line next(String source, long nowNanos) {
        if (written.isEmpty() || nowNanos - startNanos >= periodNanos) {
            startNanos = nowNanos;
            written.clear();
        }
        String key = written.size() < MAX_SOURCES || written.containsKey(source) ? source : "";
        long count = written.merge(key, 1L, Long::sum);
        if (count <= lines) {
            return Line.FULL;
        }
        return count == lines + 1L ? Line.NOTICE : Line.NONE;
    }
}
