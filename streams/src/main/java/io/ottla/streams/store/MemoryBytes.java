package io.ottla.streams.store;

import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.processor.StateStoreContext;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.jspecify.annotations.Nullable;

/** Sorted bytes on the heap. With a limit, the least recently used entry is evicted. */
final class MemoryBytes implements SortedBytes {
    static final int UNLIMITED = -1;
    private final NavigableMap<byte[], byte[]> entries =
            new ConcurrentSkipListMap<>((a, b) -> Arrays.compareUnsigned(a, b));
    private final Set<Bytes> byUse = new LinkedHashSet<>();

    /** Weak, because an application may leave an iterator open. */
    private final Set<MemoryScan> scans = Collections.newSetFromMap(new WeakHashMap<>());

    private final int maxEntries;
    private volatile boolean closed;

    MemoryBytes(int maxEntries) {
        this.maxEntries = maxEntries;
    }

    @Override
    public void open(String name, StateStoreContext context, StoreLayout layout) {
        closed = false;
    }

    /** Checks after the read, because closing empties the map under a running query. */
    private void requireOpen() {
        if (closed) {
            throw new InvalidStateStoreException("The store was closed; ask for it again");
        }
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        byte[] value = entries.get(key);
        requireOpen();
        if (value != null) {
            recordUse(key);
        }
        return value;
    }

    @Override
    public synchronized void put(byte[] key, byte @Nullable [] value) {
        if (!scans.isEmpty()) {
            scans.forEach(scan -> scan.beforeChange(key));
        }
        if (value != null) {
            entries.put(key, value);
        } else if (entries.remove(key) != null && !scans.isEmpty()) {
            scans.forEach(scan -> scan.afterDeletion(key));
        }
        recordUse(key);
    }

    private synchronized void recordUse(byte[] key) {
        if (maxEntries == UNLIMITED) {
            return;
        }
        byUse.remove(Bytes.wrap(key));
        if (entries.containsKey(key)) {
            byUse.add(Bytes.wrap(key));
        }
    }

    boolean evicts() {
        return maxEntries != UNLIMITED;
    }

    /** Removes the entry that exceeds the limit, if any, and returns its key. */
    synchronized @Nullable Bytes evict() {
        if (maxEntries == UNLIMITED || byUse.size() <= maxEntries) {
            return null;
        }
        Bytes eldest = byUse.iterator().next();
        put(eldest.get(), null);
        return eldest;
    }

    @Override
    public synchronized KeyValueIterator<byte[], byte[]> scan(byte[] from, byte @Nullable [] until, boolean reverse) {
        var range = until == null ? entries.tailMap(from, true) : entries.subMap(from, true, until, false);
        MemoryScan scan = new MemoryScan(
                reverse ? range.descendingMap() : range,
                key -> Arrays.compareUnsigned(key, from) >= 0
                        && (until == null || Arrays.compareUnsigned(key, until) < 0),
                CommittedReads.active());
        scans.add(scan);
        return new Cursor<byte[], byte[]>(
                () -> {
                    var entry = scan.next();
                    requireOpen();
                    return entry;
                },
                () -> release(scan));
    }

    private synchronized void release(MemoryScan scan) {
        scans.remove(scan);
    }

    @Override
    public void deleteRange(byte[] from, byte[] until) {
        List.copyOf(entries.subMap(from, until).keySet()).forEach(key -> put(key, null));
    }

    /** No scan begins in the middle of it. */
    @Override
    public synchronized void batch(Runnable writes) {
        writes.run();
    }

    @Override
    public boolean persistent() {
        return false;
    }

    @Override
    public long size() {
        long size = entries.size();
        requireOpen();
        return size;
    }

    @Override
    public synchronized void close() {
        closed = true;
        entries.clear();
        byUse.clear();
    }
}
