package io.ottla.actors.access;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Limits the audit lines about denials, because one request can cause a million. Each principal has its own allowance, so that
 * one cannot hide the denials of another. Thread-safe.
 */
final class DenialLines {
    static final int PER_SECOND = 100;

    /** Further principals of the same second share one allowance. */
    static final int MAX_PRINCIPALS = 32;

    /** What to write for a denial. */
    enum Line {
        FULL,
        /** A note that the principal's further denials of this second are left out. */
        NOTICE,
        NONE
    }

    private final Map<String, Integer> written = new HashMap<>();
    private long second;

    synchronized Line next(String principal, long nowNanos) {
        long now = TimeUnit.NANOSECONDS.toSeconds(nowNanos);
        if (now != second) {
            second = now;
            written.clear();
        }
        String key = written.size() < MAX_PRINCIPALS || written.containsKey(principal) ? principal : "";
        int count = written.merge(key, 1, Integer::sum);
        if (count <= PER_SECOND) {
            return Line.FULL;
        }
        return count == PER_SECOND + 1 ? Line.NOTICE : Line.NONE;
    }
}
