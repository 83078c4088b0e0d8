package io.ottla.streams.store;

/** A store that may hold updates back and report only the last one of each key. */
public interface CachedStore<K, V> {
    /** Returns false if the store has no cache; the listener is then never called. */
    boolean setFlushListener(FlushListener<K, V> listener, boolean sendOldValues);

    /** Writes, logs and reports all updates that are held back. */
    void flushCache();

    /** Whether a flush may forward records. */
    default boolean dirty() {
        return false;
    }
}
