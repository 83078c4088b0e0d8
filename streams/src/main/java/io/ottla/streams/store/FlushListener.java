package io.ottla.streams.store;

import org.jspecify.annotations.Nullable;

/** Receives the updates that leave a cache. */
public interface FlushListener<K, V> {
    /** Takes one update. The old value is null unless the listener asked for it. */
    void apply(K key, @Nullable V newValue, @Nullable V oldValue, long timestamp);
}
