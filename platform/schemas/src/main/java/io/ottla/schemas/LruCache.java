package io.ottla.schemas;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.ToLongBiFunction;
import org.jspecify.annotations.Nullable;

/** A bounded cache that evicts the least recently used entry. Thread-safe. */
public final class LruCache<K, V> {
    private final int capacity;
    private LongSupplier maxWeight;
    private final ToLongBiFunction<K, V> weigher;
    private final Map<K, Weighed<V>> entries = new LinkedHashMap<>(16, 0.75f, true);
    private volatile long weight;

    private record Weighed<T>(T value, long weight) {}

    /** A cache of at most {@code capacity} entries. */
    public LruCache(int capacity) {
        this(capacity, 0, (key, value) -> 0);
    }

    /** Its entries also weigh at most so much together, but the newest one always stays. */
    public LruCache(int capacity, long maxWeight, ToLongBiFunction<K, V> weigher) {
        this.capacity = capacity;
        this.maxWeight = () -> maxWeight;
        this.weigher = weigher;
    }

    /** The cached value, or null. */
    public synchronized @Nullable V get(K key) {
        Weighed<V> found = entries.get(key);
        return found == null ? null : found.value();
    }

    /** The cached value, loaded if absent. The loader runs without the lock, so two threads may load the same key. */
    public V get(K key, Function<K, V> loader) {
        V value = get(key);
        if (value == null) {
            value = loader.apply(key);
            put(key, value);
        }
        return value;
    }

    /** Adds or replaces an entry. */
    public synchronized void put(K key, V value) {
        remove(key);
        Weighed<V> entry = new Weighed<>(value, weigher.applyAsLong(key, value));
        entries.put(key, entry);
        weight = weight + entry.weight();
        trim();
    }

    /** Makes the most that its entries may weigh follow this supplier. */
    public synchronized void limitBy(LongSupplier limit) {
        maxWeight = limit;
    }

    /** What its entries weigh together. Takes no lock. */
    public long weight() {
        return weight;
    }

    /** Evicts entries until the others fit. */
    public synchronized void trim() {
        long most = maxWeight.getAsLong();
        while (entries.size() > capacity || (weight > most && entries.size() > 1)) {
            remove(entries.keySet().iterator().next());
        }
    }

    /** Removes an entry, if it is there. */
    public synchronized void remove(K key) {
        Weighed<V> removed = entries.remove(key);
        weight = weight - (removed == null ? 0 : removed.weight());
    }

    /** Removes all entries. */
    public synchronized void clear() {
        entries.clear();
        weight = 0;
    }
}
