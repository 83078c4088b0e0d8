package io.ottla.streams.store;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The values that the caches of one thread have read from custom byte stores or written to them. A look-up in such a store may be a
 * request to a database, so it is saved where Kafka's cache saves it. They use the room that the updates leave in the budget.
 */
final class KeptValues {
    private static final int ENTRY_OVERHEAD_BYTES = 160;

    /** A cache forgets its values by taking another token. They leave as the least recently used. */
    private record Key(Object token, Object address) {}

    private record Value(Bytes bytes, long size) {}

    private final Map<Key, Value> values = new LinkedHashMap<>(16, 0.75f, true);
    private volatile long bytes;

    synchronized byte @Nullable [] get(Object token, Object address) {
        Value value = values.get(new Key(token, address));
        return value == null ? null : value.bytes().get();
    }

    /** Keeps a value, or forgets the address for null. */
    synchronized void put(Object token, Object address, int keyBytes, byte @Nullable [] value) {
        Key key = new Key(token, address);
        long size = value == null ? 0 : (long) ENTRY_OVERHEAD_BYTES + keyBytes + value.length;
        Value replaced = value == null ? values.remove(key) : values.put(key, new Value(Bytes.wrap(value), size));
        bytes = bytes + size - (replaced == null ? 0 : replaced.size());
    }

    void shrinkTo(long room) {
        if (bytes > Math.max(0, room)) {
            evict(room);
        }
    }

    private synchronized void evict(long room) {
        for (Iterator<Value> oldest = values.values().iterator(); bytes > room && oldest.hasNext(); oldest.remove()) {
            bytes = bytes - oldest.next().size();
        }
    }
}
