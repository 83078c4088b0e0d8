package io.ottla.streams.task;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The stream times of a task's windowed aggregations. They are committed with the offsets, so that a restart opens no closed window.
 * The task's own time cannot stand in for them, because an operator sees only some of its records.
 */
public final class OperatorTimes {
    /** No store's name begins with it. */
    private static final String PREFIX = "@";

    /** The offset with which the times were committed. */
    private static final String OFFSET = PREFIX + "offset";

    /** More would take too much of the 4 KiB that brokers allow for an offset's metadata by default. */
    private static final int MAX_ENTRIES = 48;

    /** The largest timestamp that one operator has seen, or -1. */
    public static final class Time {
        private long ms = -1;
        private boolean used;

        /** The stream time. */
        public long ms() {
            return ms;
        }

        /** Takes a record's timestamp, and returns the stream time. */
        public long advance(long timestamp) {
            ms = Math.max(ms, timestamp);
            return ms;
        }
    }

    private final Map<String, Time> times = new TreeMap<>();
    private boolean rewound;

    /** The time of a node that writes this store. A version that renames either begins anew. */
    public Time of(String node, String store) {
        Time time = named(nameOf(node, store));
        time.used = true;
        return time;
    }

    /** The name of that time in a commit's progress. */
    static String nameOf(String node, String store) {
        return PREFIX + Integer.toHexString((node + " " + store).hashCode());
    }

    private Time named(String name) {
        return times.computeIfAbsent(name, unused -> new Time());
    }

    /**
     * Takes its own entries out of a commit's progress. A link or a restore may have lowered the offset and kept the metadata. The
     * records that are then read again would be late, so no time counts.
     */
    void takeFrom(Map<String, Long> progress, long committedOffset) {
        rewound |= committedOffset < progress.getOrDefault(OFFSET, 0L);
        progress.remove(OFFSET);
        progress.forEach((name, ms) -> {
            if (name.startsWith(PREFIX)) {
                named(name).advance(ms);
            }
        });
        progress.keySet().removeAll(times.keySet());
        if (rewound) {
            times.values().forEach(time -> time.ms = -1);
        }
    }

    /** The progress to commit with this offset. */
    Map<String, Long> addedTo(Map<String, Long> progress, long offset) {
        Map<String, Long> all = new HashMap<>(progress);
        times.forEach((name, time) -> {
            if (time.used && time.ms >= 0 && all.size() < MAX_ENTRIES) {
                all.put(name, time.ms);
                all.put(OFFSET, offset);
            }
        });
        return all;
    }

    void clear() {
        times.clear();
        rewound = false;
    }
}
