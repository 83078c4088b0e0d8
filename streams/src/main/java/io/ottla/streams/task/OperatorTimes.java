package io.ottla.streams.task;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The stream times of a task's windowed aggregations and joins. They are committed with the offsets, so that a restart opens no closed window.
 * The task's own time cannot stand in for them, because an operator sees only some of its records.
 *
 * <p>A time that is ahead of the wall clock is committed with a fallback, which a restart takes while the time is still ahead. The
 * fallback is the time of the last record that was not ahead. With final results it also closes that record's windows, which have had theirs.
 */
public final class OperatorTimes {
    /** No store's name begins with it. */
    private static final String PREFIX = "@";

    /** The offset with which the times were committed. */
    private static final String OFFSET = PREFIX + "offset";

    /** The largest time that has a fallback. */
    private static final String AHEAD = PREFIX + "ahead";

    /** Precedes the name of the entry that a fallback replaces. */
    private static final String FALLBACK = PREFIX + "~";

    /** By so much the clocks of producers may be ahead. */
    private static final long SKEW_MS = 60_000;

    /** A stream that has advanced so far while it was ahead is no mistake, and its store must not grow without end. */
    private static final long MAX_KEPT_MS = 3_600_000;

    /** More would take too much of the 4 KiB that brokers allow for an offset's metadata by default. */
    private static final int MAX_ENTRIES = 48;

    /** The largest timestamp that one operator has seen, or -1. */
    public static final class Time {
        private long ms = -1;

        /** The largest timestamp that was not ahead. Of a stream that has always been ahead, it is the time before the last advance. */
        private long believed = -1;

        /** The first timestamp that was ahead since the stream time was last believed. */
        private long firstAhead = -1;

        /** Null until an operator asks for this time. */
        private @Nullable Windows windows;

        /** The stream time. */
        public long ms() {
            return ms;
        }

        /** The time whose windows the store must keep, because a restart may fall back to it. Empty unless the stream time is ahead. */
        public OptionalLong keptAt() {
            return believed < ms && ms - firstAhead < MAX_KEPT_MS ? OptionalLong.of(believed) : OptionalLong.empty();
        }

        /** Takes a record's timestamp, and returns the stream time. */
        public long advance(long timestamp, long nowMs) {
            firstAhead = believed == ms ? timestamp : firstAhead;
            if (!isAhead(timestamp, nowMs)) {
                believed = timestamp > believed && closing(timestamp) > ms ? timestamp : believed;
            } else if (timestamp > ms && (believed < 0 || isAhead(believed, nowMs))) {
                believed = ms;
            }
            ms = Math.max(ms, timestamp);
            return ms;
        }

        /** The stream time at which all windows of a record have closed. */
        private long closing(long timestamp) {
            Windows shape = Objects.requireNonNull(windows);
            return plus(plus(plus(timestamp, shape.reachMs()), shape.delayMs()), 1);
        }

        private void addTo(Map<String, Long> progress, String name, Windows shape) {
            progress.put(name, ms);
            long fallback = believed < 0 || !shape.finalResults() ? believed : closing(believed);
            if (fallback < ms) {
                progress.merge(AHEAD, ms, Math::max);
                progress.put(FALLBACK + name, fallback);
                Long searched = progress.get(shape.store());
                if (searched != null) {
                    progress.merge(
                            FALLBACK + shape.store(),
                            Math.min(searched, Math.max(-1, fallback - shape.delayMs())),
                            Math::max);
                }
            }
        }
    }

    /**
     * The windows of an operator. The progress has the close time of its last search for final results under the store's name.
     *
     * @param reachMs how far a window goes on behind a record: its size, or 0 for a session
     * @param delayMs by how much the close time trails the stream time
     * @param finalResults whether a window that has had its result must get no other
     */
    public record Windows(String store, long reachMs, long delayMs, boolean finalResults) {}

    private final Map<String, Time> times = new TreeMap<>();
    private boolean rewound;
    private boolean fellBack;

    /** Whether the times come from fallbacks. */
    public boolean fellBack() {
        return fellBack;
    }

    /** The time of one input of a store. Only a cogroup has more than one. The names of nodes do not count, because versions shift them. */
    public Time of(int input, Windows windows) {
        Time time = named(prefixOf(windows.store()) + input);
        time.windows = windows;
        return time;
    }

    private static String prefixOf(String store) {
        return PREFIX + Integer.toHexString(store.hashCode()) + ".";
    }

    /** The largest time of a store's inputs in a commit's progress. */
    static Optional<Long> latest(String store, Map<String, Long> progress) {
        return progress.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(prefixOf(store)))
                .map(Map.Entry::getValue)
                .max(Comparator.naturalOrder());
    }

    private static boolean isAhead(long time, long nowMs) {
        return time - SKEW_MS > nowMs;
    }

    /** Unlimited windows have the largest size. */
    private static long plus(long time, long duration) {
        return time > Long.MAX_VALUE - duration ? Long.MAX_VALUE : time + duration;
    }

    /** Merges the progress of a commit, with its fallbacks if it is ahead of the wall clock. Returns its partition time. */
    static long read(String metadata, long nowMs, Map<String, Long> progress) {
        Map<String, Long> own = new HashMap<>();
        long partitionTime = OffsetMetadata.decode(metadata, own);
        boolean fallsBack = isAhead(own.getOrDefault(AHEAD, -1L), nowMs);
        own.forEach((name, value) -> {
            if ((fallsBack || !name.equals(AHEAD)) && !name.startsWith(FALLBACK)) {
                progress.merge(name, fallsBack ? own.getOrDefault(FALLBACK + name, value) : value, Math::max);
            }
        });
        return partitionTime;
    }

    private Time named(String name) {
        return times.computeIfAbsent(name, _ -> new Time());
    }

    /**
     * Takes its own entries out of a commit's progress. A link or a restore may have lowered the offset and kept the metadata. The
     * records that are then read again would be late, so no time counts.
     */
    void takeFrom(Map<String, Long> progress, long committedOffset) {
        rewound |= committedOffset < progress.getOrDefault(OFFSET, 0L);
        progress.remove(OFFSET);
        fellBack |= progress.remove(AHEAD) != null;
        progress.forEach((name, ms) -> {
            if (name.startsWith(PREFIX)) {
                Time time = named(name);
                time.ms = Math.max(time.ms, ms);
            }
        });
        progress.keySet().removeAll(times.keySet());
        if (rewound) {
            times.values().forEach(time -> time.ms = -1);
        }
        times.values().forEach(time -> time.believed = time.ms);
    }

    /** The progress to commit with this offset. */
    Map<String, Long> addedTo(Map<String, Long> progress, long offset) {
        Map<String, Long> all = new HashMap<>(progress);
        times.forEach((name, time) -> {
            if (time.windows != null && time.ms >= 0 && all.size() < MAX_ENTRIES) {
                time.addTo(all, name, time.windows);
                all.put(OFFSET, offset);
            }
        });
        return all;
    }

    void clear() {
        times.clear();
        rewound = false;
        fellBack = false;
    }
}
