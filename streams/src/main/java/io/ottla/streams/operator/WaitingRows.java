package io.ottla.streams.operator;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.state.KeyValueStore;
import org.jspecify.annotations.Nullable;

/**
 * A store as a queue in the order of its keys. The first rows are also on the heap, so one iterator serves many of them, and
 * none passes the deletions of the rows that have left.
 */
final class WaitingRows {
    private static final int AHEAD_BYTES = 128 << 10;
    private static final int ROW_OVERHEAD_BYTES = 96;

    private final KeyValueStore<Bytes, byte[]> store;
    private final ReleasedEntries released;

    /** All rows before {@link #unread}. */
    private final NavigableMap<Bytes, byte[]> ahead = new TreeMap<>();

    private long aheadBytes;

    /** Where the rows begin that only the store has. Null if there are none. */
    private @Nullable Bytes unread = Bytes.wrap(new byte[0]);

    WaitingRows(KeyValueStore<Bytes, byte[]> store, ReleasedEntries released) {
        this.store = store;
        this.released = released;
    }

    /** Returns false if the key is taken. */
    boolean add(Bytes key, byte[] value) {
        if (store.putIfAbsent(key, value) != null) {
            return false;
        }
        if (unread == null || key.compareTo(unread) < 0) {
            keep(key, value);
            while (aheadBytes > AHEAD_BYTES) {
                unread = ahead.lastKey();
                drop(unread);
            }
        }
        return true;
    }

    /** Hands the rows before this key to the action, in order. A row stays if the action throws. */
    void releaseBefore(Bytes limit, BiConsumer<Bytes, byte[]> action) {
        for (var row = first(limit); row != null && row.getKey().compareTo(limit) < 0; row = first(limit)) {
            action.accept(row.getKey(), row.getValue());
            drop(row.getKey());
            released.add(row.getKey());
        }
    }

    private Map.@Nullable Entry<Bytes, byte[]> first(Bytes limit) {
        if (ahead.isEmpty() && unread != null && unread.compareTo(limit) < 0) {
            try (var rows = store.range(unread, GraceKey.END)) {
                while (rows.hasNext() && aheadBytes < AHEAD_BYTES) {
                    KeyValue<Bytes, byte[]> row = rows.next();
                    if (!released.contains(row.key)) {
                        keep(row.key, row.value);
                    }
                }
                unread = rows.hasNext() ? rows.peekNextKey() : null;
            }
        }
        return ahead.firstEntry();
    }

    private void keep(Bytes key, byte[] value) {
        ahead.put(key, value);
        aheadBytes += sizeOf(key, value);
    }

    private void drop(Bytes key) {
        aheadBytes -= sizeOf(key, Objects.requireNonNull(ahead.remove(key)));
    }

    private static long sizeOf(Bytes key, byte[] value) {
        return (long) ROW_OVERHEAD_BYTES + key.get().length + value.length;
    }
}
