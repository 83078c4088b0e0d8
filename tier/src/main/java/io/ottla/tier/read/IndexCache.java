package io.ottla.tier.read;

import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.ottla.limits.heap.WorkMeters;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Manifest;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Manifests, pages and summaries in memory, by key. Objects never change, so nothing here goes stale. Any thread. */
public final class IndexCache {
    /** A decoded object takes about so many times its stored size. */
    private static final int HEAP_FACTOR = 3;

    /** Each takes less than 1 KiB. */
    private static final int MAX_TIMELINES = 10_000;

    private final LongSupplier maxBytes;
    private final WorkMeters.Meter<?> meter;

    /** Of the manifest that was added last, by partition folder. They outlast their manifests. */
    private final Map<String, Timeline> timelines = new LinkedHashMap<>();

    private final Map<String, Cached> objects = new LinkedHashMap<>(16, 0.75f, true);
    private Set<String> orphans = new HashSet<>();
    private long bytes;
    private long nowMs;

    private record Cached(Record value, long bytes, long usedMs) {}

    /** A cache within a bound that may change, and within what the heap's account allows. */
    public IndexCache(LongSupplier maxBytes) {
        this.maxBytes = maxBytes;
        this.meter = HeapAccount.OF_PROCESS
                .work()
                .cache(
                        HeapShare.TIER_INDEXES,
                        HeapShare.TIER_INDEXES.bytes(),
                        this,
                        cache -> cache.bytes,
                        IndexCache::trim);
    }

    private synchronized void trim() {
        long most = Math.min(maxBytes.getAsLong(), meter.limit());
        dropOldest(oldest -> bytes > most);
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
        trim();
        if (value instanceof Manifest manifest) {
            String folder = Keys.partitionOf(key);
            orphans.remove(folder);
            timelines.remove(folder);
            timelines.put(folder, new Timeline(key, manifest));
            if (timelines.size() > MAX_TIMELINES) {
                timelines.remove(timelines.keySet().iterator().next());
            }
        }
    }

    /** True only if a manifest is known to have no record below the offset with a timestamp at or past this one. */
    synchronized boolean excludes(String manifestKey, long timestampMs, long belowOffset) {
        Timeline timeline = timelines.get(Keys.partitionOf(manifestKey));
        return timeline != null && timeline.excludes(manifestKey, timestampMs, belowOffset);
    }

    /** Drops the timelines of the folders that are not in use, now and at the last call. A new manifest is added before its commit. */
    synchronized void keepTimelinesOf(Set<String> partitionFolders) {
        timelines.keySet().removeIf(folder -> orphans.contains(folder) && !partitionFolders.contains(folder));
        orphans = timelines.keySet().stream()
                .filter(folder -> !partitionFolders.contains(folder))
                .collect(Collectors.toCollection(HashSet::new));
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
