package io.ottla.tier.read;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** Manifests, pages and summaries in memory, by key. Objects never change, so nothing here goes stale. Any thread. */
public final class IndexCache {
    /** A decoded object takes about so many times its stored size. */
    private static final int HEAP_FACTOR = 3;

    private final LongSupplier maxBytes;
    private final Map<String, Cached> objects = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;
    private long nowMs;

    private record Cached(Record value, long bytes, long usedMs) {}

    /** A cache within a bound that may change. */
    public IndexCache(LongSupplier maxBytes) {
        this.maxBytes = maxBytes;
    }

    synchronized <T> Optional<T> find(String key, Class<T> type) {
        Cached found = objects.computeIfPresent(key, (same, old) -> new Cached(old.value(), old.bytes(), nowMs));
        return Optional.ofNullable(found)
                .map(Cached::value)
                .filter(type::isInstance)
                .map(type::cast);
    }

    synchronized void add(String key, Record value, long storedBytes) {
        Cached added = new Cached(value, HEAP_FACTOR * storedBytes + key.length(), nowMs);
        Cached replaced = objects.put(key, added);
        bytes += added.bytes() - (replaced == null ? 0 : replaced.bytes());
        dropOldest(oldest -> bytes > maxBytes.getAsLong());
    }

    /** Drops what has not been used for so long; a negative time drops nothing. */
    public synchronized void expire(long uptimeMs, long unusedMs) {
        nowMs = uptimeMs;
        dropOldest(oldest -> unusedMs >= 0 && uptimeMs - oldest.usedMs() > unusedMs);
    }

    private void dropOldest(Predicate<Cached> due) {
        for (Iterator<Cached> oldestFirst = objects.values().iterator(); oldestFirst.hasNext(); ) {
            Cached oldest = oldestFirst.next();
            if (!due.test(oldest)) {
                return;
            }
            bytes -= oldest.bytes();
            oldestFirst.remove();
        }
    }
}
