package io.ottla.coordinators.delivery;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The counters of topics or of groups, by name. Beyond its limit, it forgets the name that was unused for longest. Thread-safe. */
public final class NamedCounters {
    private static final int MAX_NAMES = 5_000;

    private final Map<String, ShareCounters> counters = new LinkedHashMap<>(16, 0.75f, true);

    /** The counters of a name, which begin at 0. */
    public synchronized ShareCounters of(String name) {
        ShareCounters found = counters.computeIfAbsent(name, _ -> new ShareCounters());
        if (counters.size() > MAX_NAMES) {
            counters.remove(counters.keySet().iterator().next());
        }
        return found;
    }

    /** All that it has now. */
    public synchronized Map<String, ShareCounters> all() {
        return Map.copyOf(counters);
    }

    /** How many names it has. */
    public synchronized int size() {
        return counters.size();
    }

    /** Drops the counters of these names. */
    public synchronized void forget(Set<String> names) {
        names.forEach(counters::remove);
    }
}
