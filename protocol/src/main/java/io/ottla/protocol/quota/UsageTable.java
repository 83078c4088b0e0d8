package io.ottla.protocol.quota;

import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/** Keeps a meter for each client or address. It evicts those that are at rest, and when full the least recently used one. Thread-safe. */
final class UsageTable<K, V> {
    static final long IDLE_MS = 600_000;

    /** The most that a meter takes with its key. */
    private static final long METER_BYTES = 1 << 10;

    /** Clients can fill three tables. */
    static final int CAPACITY = HeapShare.QUOTA_METERS.count(3 * METER_BYTES, 20_000);

    private final Map<K, Used<V>> meters = new LinkedHashMap<>(16, 0.75f, true);
    private final Supplier<V> newMeter;
    private final BiPredicate<V, Long> isAtRest;

    private static final class Used<V> {
        private final V meter;
        private long atMs;

        private Used(V meter, long atMs) {
            this.meter = meter;
            this.atMs = atMs;
        }
    }

    /** {@code isAtRest} tells whether a meter is as good as new at a time. */
    UsageTable(Supplier<V> newMeter, BiPredicate<V, Long> isAtRest) {
        this.newMeter = newMeter;
        this.isAtRest = isAtRest;
        HeapAccount.OF_PROCESS
                .work()
                .watch(HeapShare.QUOTA_METERS, CAPACITY * METER_BYTES, meters, all -> all.size() * METER_BYTES);
    }

    synchronized V of(K key, long nowMs) {
        Used<V> known = meters.get(key);
        if (known != null) {
            known.atMs = nowMs;
            return known.meter;
        }
        V meter = newMeter.get();
        meters.put(key, new Used<>(meter, nowMs));
        evict(nowMs);
        return meter;
    }

    private void evict(long nowMs) {
        for (Iterator<Used<V>> oldestFirst = meters.values().iterator(); oldestFirst.hasNext(); oldestFirst.remove()) {
            Used<V> oldest = oldestFirst.next();
            if (meters.size() <= CAPACITY && (nowMs - oldest.atMs <= IDLE_MS || !isAtRest.test(oldest.meter, nowMs))) {
                return;
            }
        }
    }
}
