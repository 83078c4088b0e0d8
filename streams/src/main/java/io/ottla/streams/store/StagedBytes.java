package io.ottla.streams.store;

import io.ottla.streams.metrics.MetricGroup;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.processor.StateStoreContext;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.jspecify.annotations.Nullable;

/**
 * Shows cached updates to readers while keeping them off the disk. If they reached the files before the changelog, a
 * replay after a crash would find the wrong old values. The write cache bounds the staged entries.
 */
final class StagedBytes implements SortedBytes {
    private final NavigableMap<byte[], Optional<byte[]>> staged = new TreeMap<>(StagedBytes::compare);
    private final SortedBytes disk;
    private volatile boolean staging;

    StagedBytes(SortedBytes disk) {
        this.disk = disk;
    }

    private static int compare(byte[] left, byte[] right) {
        return Arrays.compareUnsigned(left, right);
    }

    /** Keeps these writes in memory until {@link #persist}. The caller excludes other writers. */
    void stage(Runnable writes) {
        staging = true;
        try {
            writes.run();
        } finally {
            staging = false;
        }
    }

    synchronized void persist() {
        staged.forEach((key, value) -> disk.put(key, value.orElse(null)));
        staged.clear();
    }

    @Override
    public void open(String name, StateStoreContext context, StoreLayout layout) {
        disk.open(name, context, layout);
    }

    @Override
    public synchronized byte @Nullable [] get(byte[] key) {
        Optional<byte[]> value = staged.get(key);
        return value == null ? disk.get(key) : value.orElse(null);
    }

    @Override
    public synchronized void put(byte[] key, byte @Nullable [] value) {
        if (staging) {
            staged.put(key, Optional.ofNullable(value));
        } else {
            disk.put(key, value);
            staged.remove(key);
        }
    }

    private NavigableMap<byte[], Optional<byte[]>> between(byte[] from, byte @Nullable [] until) {
        return until == null
                ? staged.tailMap(from, true)
                : staged.subMap(from, true, compare(from, until) < 0 ? until : from, false);
    }

    @Override
    public synchronized KeyValueIterator<byte[], byte[]> scan(byte[] from, byte @Nullable [] until, boolean reverse) {
        KeyValueIterator<byte[], byte[]> stored = disk.scan(from, until, reverse);
        NavigableMap<byte[], Optional<byte[]>> range = between(from, until);
        if (range.isEmpty()) {
            return stored;
        }
        Queue<KeyValue<byte[], Optional<byte[]>>> newer = new ArrayDeque<>();
        (reverse ? range.descendingMap() : range).forEach((key, value) -> newer.add(KeyValue.pair(key, value)));
        return new Cursor<byte[], byte[]>(() -> merge(newer, stored, reverse ? -1 : 1), stored::close);
    }

    private static @Nullable KeyValue<byte[], byte[]> merge(
            Queue<KeyValue<byte[], Optional<byte[]>>> newer, KeyValueIterator<byte[], byte[]> stored, int direction) {
        while (!newer.isEmpty()) {
            int order = stored.hasNext() ? direction * compare(newer.element().key, stored.peekNextKey()) : -1;
            if (order > 0) {
                break;
            }
            if (order == 0) {
                stored.next();
            }
            KeyValue<byte[], Optional<byte[]>> entry = newer.remove();
            if (entry.value.isPresent()) {
                return KeyValue.pair(entry.key, entry.value.get());
            }
        }
        return stored.hasNext() ? stored.next() : null;
    }

    @Override
    public synchronized void deleteRange(byte[] from, byte[] until) {
        disk.deleteRange(from, until);
        between(from, until).clear();
    }

    @Override
    public synchronized long size() {
        return disk.size()
                + staged.values().stream().filter(Optional::isPresent).count();
    }

    @Override
    public void batch(Runnable writes) {
        disk.batch(writes);
    }

    @Override
    public void flush() {
        disk.flush();
    }

    @Override
    public synchronized void close() {
        staged.clear();
        disk.close();
    }

    @Override
    public void reportTo(MetricGroup debug) {
        disk.reportTo(debug);
    }
}
