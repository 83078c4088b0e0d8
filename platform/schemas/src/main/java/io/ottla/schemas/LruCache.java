package io.ottla.schemas;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A bounded cache that evicts the least recently used entry. Thread-safe. */
public final class LruCache<K, V> {
    private final int capacity;
    private final Map<K, V> entries = new LinkedHashMap<>(16, 0.75f, true);

    /** A cache of at most {@code capacity} entries. */
    public LruCache(int capacity) {
        this.capacity = capacity;
    }

    /** The cached value, or null. */
    public synchronized @Nullable V get(K key) {
        return entries.get(key);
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
        entries.put(key, value);
        if (entries.size() > capacity) {
            entries.remove(entries.keySet().iterator().next());
        }
    }

    /** Removes an entry, if it is there. */
    public synchronized void remove(K key) {
        entries.remove(key);
    }
}
