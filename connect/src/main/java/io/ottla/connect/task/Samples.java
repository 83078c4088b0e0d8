package io.ottla.connect.task;

import java.util.LongSummaryStatistics;

/** A total, with statistics of the last 30 to 60 seconds. Time is an argument. Not thread-safe. */
final class Samples {
    private static final long WINDOW_MS = 30_000;
    private LongSummaryStatistics previous = new LongSummaryStatistics();
    private LongSummaryStatistics current = new LongSummaryStatistics();
    private long window;
    private long total;

    void add(long value, long ageMs) {
        roll(ageMs);
        current.accept(value);
        total += value;
    }

    long total() {
        return total;
    }

    double perSecond(long ageMs) {
        return recent(ageMs).getSum() * 1000.0 / Math.max(1000, Math.min(ageMs, WINDOW_MS + ageMs % WINDOW_MS));
    }
    /** The recent samples; a single zero if there are none. */
    LongSummaryStatistics recent(long ageMs) {
        roll(ageMs);
        var both = new LongSummaryStatistics();
        both.combine(previous);
        both.combine(current);
        if (both.getCount() == 0) {
            both.accept(0);
        }
        return both;
    }

    private void roll(long ageMs) {
        long index = ageMs / WINDOW_MS;
        if (index != window) {
            previous = index == window + 1 ? current : new LongSummaryStatistics();
            current = new LongSummaryStatistics();
            window = index;
        }
    }
}
