package io.ottla.storage.disk;

import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** Counts and times the fsyncs of one log directory. Thread-safe. */
public final class Fsyncs {
    /** The typical time is the median of so many fsyncs. */
    static final int WINDOW = 15;

    /** Below this time, a pause costs about as much as the fsync that it may save. */
    private static final long GATHERS_FROM_NANOS = Duration.ofMillis(2).toNanos();

    private static final long LONGEST_GATHER_NANOS = Duration.ofMillis(5).toNanos();
    private static final int GATHERS_IN_AN_FSYNC = 8;

    private final Map<Kind, Total> totals = new EnumMap<>(Kind.class);
    private final long[] window = new long[WINDOW];
    private final long[] sorted = new long[WINDOW];
    private long awaited;

    /** Who waits for an fsync. */
    public enum Kind {
        /** Of the write-ahead log: the producers of many logs. */
        SHARED,
        /** Of one log's own files: its producers. */
        OWN,
        /** No producer. */
        BACKGROUND;

        /** The name in metrics. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The fsyncs of one kind so far, and the sum of their times. */
    public record Total(long count, long nanos) {
        private static final Total NONE = new Total(0, 0);
    }

    /** Adds an fsync that has ended. */
    public synchronized void add(Kind kind, long tookNanos) {
        Total before = total(kind);
        totals.put(kind, new Total(before.count() + 1, before.nanos() + tookNanos));
        if (kind != Kind.BACKGROUND) {
            window[(int) (awaited++ % WINDOW)] = tookNanos;
        }
    }

    /** The total of this kind. */
    public synchronized Total total(Kind kind) {
        return totals.getOrDefault(kind, Total.NONE);
    }

    /** How many fsyncs have gone into {@link #typicalNanos} so far. */
    public synchronized long awaited() {
        return awaited;
    }

    /** The median time of the last fsyncs that producers have waited for; 0 before the first. */
    public synchronized long typicalNanos() {
        int count = (int) Math.min(awaited, WINDOW);
        System.arraycopy(window, 0, sorted, 0, count);
        Arrays.sort(sorted, 0, count);
        return count == 0 ? 0 : sorted[(count - 1) / 2];
    }

    /**
     * Pauses for an eighth of a slow fsync. Producers that were just acknowledged send their next batches meanwhile. Without the pause,
     * those would miss the next fsync, and wait for two.
     */
    public void gather() {
        long pause = gatherNanos();
        if (pause > 0) {
            LockSupport.parkNanos(pause);
        }
    }

    long gatherNanos() {
        long typical = typicalNanos();
        return typical < GATHERS_FROM_NANOS ? 0 : Math.min(LONGEST_GATHER_NANOS, typical / GATHERS_IN_AN_FSYNC);
    }
}
