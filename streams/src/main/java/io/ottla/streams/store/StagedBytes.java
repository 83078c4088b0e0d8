package io.ottla.streams.store;

import io.ottla.streams.metrics.MetricGroup;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.processor.StateStoreContext;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.jspecify.annotations.Nullable;

/**
 * Shows writes to readers while keeping them from the bytes below. It serves twice:
 *
 * <ul>
 *   <li>A cache {@link #stage}s its updates for a range read. If they reached the files before the changelog, a replay after a crash
 *       would find the wrong old values.
 *   <li>A transactional store {@link #hold}s all writes until they are committed.
 * </ul>
 */
final class StagedBytes implements SortedBytes {
    /** What a staged write takes on the heap beside its bytes. */
    private static final int ENTRY_OVERHEAD_BYTES = 96;

    /** Weak, because an application may leave an iterator open. */
    private final Set<StagedScan> scans = Collections.newSetFromMap(new WeakHashMap<>());

    private final SortedBytes below;
    private NavigableMap<byte[], Optional<byte[]>> staged = newMap();

    /** The starts and ends of the ranges that are deleted but still lie below. They do not overlap. */
    private NavigableMap<byte[], byte[]> deletedRanges = newMap();

    private volatile long bytes;
    private volatile boolean staging;
    private boolean holding;

    StagedBytes(SortedBytes below) {
        this.below = below;
    }

    private static <V> NavigableMap<byte[], V> newMap() {
        return new TreeMap<>(StagedBytes::compare);
    }

    private static int compare(byte[] left, byte[] right) {
        return Arrays.compareUnsigned(left, right);
    }

    /** Keeps these writes in memory until {@link #persist}. Ranges are deleted at once. The caller excludes other writers. */
    void stage(Runnable writes) {
        staging = true;
        try {
            writes.run();
        } finally {
            staging = false;
        }
    }

    /** Sets whether all writes wait for {@link #persist}. Change it only while none does. */
    synchronized void hold(boolean all) {
        holding = all;
    }

    /** The heap that the waiting writes take. */
    long stagedBytes() {
        return bytes;
    }

    /** Hands the waiting writes down. Held ones go in one step. */
    synchronized void persist() {
        if (bytes == 0) {
            return;
        }
        if (holding) {
            below.batch(this::writeDown);
        } else {
            writeDown();
        }
        forget();
    }

    private void writeDown() {
        deletedRanges.forEach(below::deleteRange);
        staged.forEach((key, value) -> below.put(key, value.orElse(null)));
    }

    /** Open scans keep the old maps. */
    private void forget() {
        staged = newMap();
        deletedRanges = newMap();
        scans.clear();
        bytes = 0;
    }

    @Override
    public void open(String name, StateStoreContext context, StoreLayout layout) {
        below.open(name, context, layout);
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        return bytes == 0 ? below.get(key) : getStagedFirst(key);
    }

    private synchronized byte @Nullable [] getStagedFirst(byte[] key) {
        Optional<byte[]> value = staged.get(key);
        if (value != null) {
            return value.orElse(null);
        }
        return covers(deletedRanges, key) ? null : below.get(key);
    }

    private synchronized boolean covers(NavigableMap<byte[], byte[]> ranges, byte[] key) {
        Map.Entry<byte[], byte[]> range = ranges.floorEntry(key);
        return range != null && compare(key, range.getValue()) < 0;
    }

    @Override
    public synchronized void put(byte[] key, byte @Nullable [] value) {
        if (holding && value == null && !persistent() && below.get(key) == null) {
            // A session moves with each record, and later scans of its key would pass all its deletions.
            remove(key);
        } else if (staging || holding) {
            replace(key, Optional.ofNullable(value));
        } else {
            below.put(key, value);
            if (staged.containsKey(key)) {
                remove(key);
            }
        }
    }

    private void replace(byte[] key, Optional<byte[]> value) {
        scans.forEach(scan -> scan.beforeChange(key));
        Optional<byte[]> old = staged.put(key, value);
        count(sizeOf(key, value) - (old == null ? 0 : sizeOf(key, old)));
    }

    private void remove(byte[] key) {
        scans.forEach(scan -> scan.beforeChange(key));
        Optional<byte[]> old = staged.remove(key);
        count(old == null ? 0 : -sizeOf(key, old));
    }

    private synchronized void count(long more) {
        bytes += more;
    }

    private static long sizeOf(byte[] key, Optional<byte[]> value) {
        return (long) ENTRY_OVERHEAD_BYTES
                + key.length
                + value.map(present -> present.length).orElse(0);
    }

    private NavigableMap<byte[], Optional<byte[]>> between(byte[] from, byte @Nullable [] until) {
        return until == null
                ? staged.tailMap(from, true)
                : staged.subMap(from, true, compare(from, until) < 0 ? until : from, false);
    }

    @Override
    public synchronized KeyValueIterator<byte[], byte[]> scan(byte[] from, byte @Nullable [] until, boolean reverse) {
        NavigableMap<byte[], byte[]> deleted = deletedRanges;
        KeyValueIterator<byte[], byte[]> stored = deleted.isEmpty()
                ? below.scan(from, until, reverse)
                : Cursor.map(
                        below.scan(from, until, reverse),
                        (key, value) -> covers(deleted, key) ? null : KeyValue.pair(key, value));
        NavigableMap<byte[], Optional<byte[]>> range = between(from, until);
        if (range.isEmpty()) {
            return stored;
        }
        StagedScan scan = new StagedScan(reverse ? range.descendingMap() : range, stored);
        scans.add(scan);
        return new Cursor<byte[], byte[]>(() -> next(scan), () -> release(scan));
    }

    @Override
    public synchronized @Nullable KeyValue<byte[], byte[]> first(byte[] from, byte @Nullable [] until) {
        boolean untouched =
                bytes == 0 || (deletedRanges.isEmpty() && between(from, until).isEmpty());
        return untouched ? below.first(from, until) : SortedBytes.super.first(from, until);
    }

    private synchronized @Nullable KeyValue<byte[], byte[]> next(StagedScan scan) {
        return scan.next();
    }

    private synchronized void release(StagedScan scan) {
        scans.remove(scan);
        scan.close();
    }

    @Override
    public synchronized void forEachWaitingKey(byte[] from, byte @Nullable [] until, Consumer<byte[]> action) {
        between(from, until).keySet().forEach(action);
        below.forEachWaitingKey(from, until, action);
    }

    @Override
    public synchronized void deleteRange(byte[] from, byte[] until) {
        if (holding) {
            deleteLater(from, until);
        } else {
            below.deleteRange(from, until);
        }
        new ArrayList<>(between(from, until).keySet()).forEach(this::remove);
    }

    private void deleteLater(byte[] from, byte[] until) {
        Map.Entry<byte[], byte[]> before = deletedRanges.floorEntry(from);
        byte[] start = before != null && compare(from, before.getValue()) <= 0 ? before.getKey() : from;
        NavigableMap<byte[], byte[]> absorbed = deletedRanges.subMap(start, true, until, true);
        byte[] end = absorbed.isEmpty() || compare(absorbed.lastEntry().getValue(), until) < 0
                ? until
                : absorbed.lastEntry().getValue();
        count((1L - absorbed.size()) * ENTRY_OVERHEAD_BYTES);
        absorbed.clear();
        deletedRanges.put(start, end);
    }

    /** Above a count that is only an estimate, it looks up no key. */
    @Override
    public synchronized long size() {
        long size = below.size();
        for (Map.Entry<byte[], Optional<byte[]>> entry : staged.entrySet()) {
            size += entry.getValue().isPresent() ? 1 : 0;
            size -= !persistent() && below.get(entry.getKey()) != null ? 1 : 0;
        }
        return size;
    }

    @Override
    public boolean persistent() {
        return below.persistent();
    }

    /** On the heap a batch saves nothing, and it would take the two locks in the wrong order. */
    @Override
    public void batch(Runnable writes) {
        if (persistent()) {
            below.batch(writes);
        } else {
            writes.run();
        }
    }

    @Override
    public void flush() {
        below.flush();
    }

    /** Discards the waiting writes. */
    @Override
    public synchronized void close() {
        forget();
        holding = false;
        below.close();
    }

    @Override
    public void reportTo(MetricGroup debug) {
        below.reportTo(debug);
    }
}
