package io.ottla.streams.store;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a store in memory: one sorted map by key and time. The same map lists them again by time, as the queue for expiry
 * and for scans of all keys. So transactions cover both orders, and each read is one pass over one range.
 *
 * <pre>
 * entry  | -128: 8 | key, see {@link OrderedKeys} | time: 8 | second number: 8 |
 * queue  | time: 8 | key                          | time: 8 | second number: 8 |
 * </pre>
 */
final class HeapSlots implements Slots {
    /** Sorts behind all times, and before the store's counters. */
    private static final long BY_KEY = -128;

    private static final int EXPIRED_AT_ONCE = 10_000;

    private final ByteStore store;

    /** No entry is older. */
    private long oldest = Long.MAX_VALUE;

    HeapSlots(ByteStore store) {
        this.store = store;
    }

    @Override
    public void load() {
        oldest = Long.MAX_VALUE;
    }

    @Override
    public long expiryBound(long time) {
        return time;
    }

    @Override
    public void expire(long bound) {
        while (oldest < bound) {
            List<Slot> expired = new ArrayList<>();
            try (var entries = queue(store.data, oldest, Long.MAX_VALUE, false)) {
                while (entries.hasNext() && entries.peekNextKey().time() < bound && expired.size() < EXPIRED_AT_ONCE) {
                    expired.add(entries.next().key);
                }
                oldest = entries.hasNext() ? entries.peekNextKey().time() : Long.MAX_VALUE;
            }
            expired.forEach(slot -> put(slot, null));
        }
    }

    @Override
    public boolean holdsAny(long from, long until) {
        try (var entries = queue(store.data, from, until - 1, false)) {
            return entries.hasNext();
        }
    }

    @Override
    public void put(Slot slot, byte @Nullable [] value) {
        if (value != null) {
            oldest = Math.min(oldest, slot.time());
        }
        byte[] entry = address(slot);
        store.data.put(entry, value);
        store.data.put(ByteBuffer.wrap(entry.clone()).putLong(slot.time()).array(), value);
    }

    @Override
    public byte @Nullable [] get(Slot slot) {
        return store.readable().get(address(slot));
    }

    private static byte[] address(Slot slot) {
        return OrderedKeys.encode(BY_KEY, slot.key(), slot.time(), slot.second());
    }

    @Override
    public KeyValueIterator<Slot, byte[]> scan(Range range) {
        return scanByTime(range);
    }

    @Override
    public KeyValueIterator<Slot, byte[]> scanByTime(Range range) {
        if (range.hasAllKeys()) {
            return queue(store.readable(), range.from(), range.to(), range.reverse());
        }
        KeyValueIterator<Slot, byte[]> byKey = range.scan(store.readable(), BY_KEY);
        return range.hasOneKey() ? byKey : range.sortedByTime(Cursor.drain(byKey));
    }

    private static KeyValueIterator<Slot, byte[]> queue(SortedBytes source, long from, long to, boolean reverse) {
        return Cursor.map(
                source.scan(OrderedKeys.bytesOf(from), OrderedKeys.afterPrefix(OrderedKeys.bytesOf(to)), reverse),
                (key, value) -> KeyValue.pair(Slot.of(key), value));
    }
}
