package io.ottla.protocol.quota;

import io.ottla.limits.HeapBudget;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/** Keeps a meter for each client or address. When full, it evicts the least recently used one. Thread-safe. */
final class UsageTable<K, V> {
    /** A meter with its key takes up to 1 KiB, and clients can fill three tables. */
    static final int CAPACITY = HeapBudget.QUOTA_METERS.count(3 << 10, 20_000);

    private final Map<K, V> meters = new LinkedHashMap<>(16, 0.75f, true);
    private final Supplier<V> newMeter;

    UsageTable(Supplier<V> newMeter) {
        this.newMeter = newMeter;
    }

    synchronized V of(K key) {
        V meter = meters.computeIfAbsent(key, unused -> newMeter.get());
        if (meters.size() > CAPACITY) {
            meters.remove(meters.keySet().iterator().next());
        }
        return meter;
    }
}
