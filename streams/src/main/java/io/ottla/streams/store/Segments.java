package io.ottla.streams.store;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a store on disk. They sort by segment, so a segment expires with one range deletion.
 *
 * <pre>
 * | time / segment length: 8 | key, see {@link OrderedKeys} | time: 8 | second number: 8 |
 * </pre>
 */
final class Segments implements Slots {
    private static final int MAX_SORTED_KEYS = 50_000;

    /** The counter that records the segment length of the entries. */
    private static final long SEGMENT_LENGTH = -100;

    private final NavigableSet<Long> segments = new ConcurrentSkipListSet<>();
    private final ByteStore store;
    private final SortedBytes data;
    private final TimeIndex index;
    private volatile long segmentMs;

    Segments(ByteStore store, long retentionMs, boolean sessions) {
        this.store = store;
        data = store.data;
        index = new TimeIndex(data, store.base, sessions);
        segmentMs = lengthMs(retentionMs);
    }

    static long lengthMs(long retentionMs) {
        return Math.max(retentionMs / 2, 60_000);
    }

    @Override
    public void load() {
        segments.clear();
        adoptSegmentLength();
        index.clear();
        for (long next = 0; next >= 0; next = segments.last() + 1) {
            try (var entries = data.scan(OrderedKeys.bytesOf(next), OrderedKeys.bytesOf(Long.MIN_VALUE), false)) {
                if (!entries.hasNext()) {
                    return;
                }
                segments.add(ByteBuffer.wrap(entries.peekNextKey()).getLong());
            }
        }
    }

    /** The keys of existing entries depend on their segment length, so it stays when the retention changes. */
    private void adoptSegmentLength() {
        try (var entries = data.scan(OrderedKeys.bytesOf(0), OrderedKeys.bytesOf(Long.MIN_VALUE), false)) {
            if (entries.hasNext()) {
                segmentMs = store.counter(SEGMENT_LENGTH, segmentMs);
                byte[] key = entries.peekNextKey();
                if (Slot.timeOf(key) / segmentMs != ByteBuffer.wrap(key).getLong()) {
                    throw new DamagedStoreException(
                            "Store " + store.name()
                                    + " was written with another retention by a release that did not record it."
                                    + " Start once with the previous retention, or call cleanUp().",
                            null);
                }
            }
        }
        if (store.counter(SEGMENT_LENGTH, 0) != segmentMs) {
            store.saveCounter(SEGMENT_LENGTH, segmentMs);
        }
    }

    @Override
    public void exclusively(Runnable batch) {
        index.exclusively(batch);
    }

    @Override
    public long expiryBound(long time) {
        return time / segmentMs * segmentMs;
    }

    @Override
    public void expire(long bound) {
        long oldest = bound / segmentMs;
        if (!segments.isEmpty() && segments.first() < oldest) {
            data.deleteRange(OrderedKeys.bytesOf(segments.first()), OrderedKeys.bytesOf(oldest));
            segments.headSet(oldest).clear();
            index.expire(oldest, bound);
        }
    }

    @Override
    public boolean holdsAny(long from, long until) {
        return !segments.subSet(from / segmentMs, until / segmentMs).isEmpty();
    }

    @Override
    public void put(Slot slot, byte @Nullable [] value) {
        long segment = slot.time() / segmentMs;
        if (segments.add(segment)) {
            index.begun(segment);
        }
        byte[] encoded = address(slot);
        data.put(encoded, value);
        if (value == null) {
            index.deleted(segment, encoded);
        } else {
            index.written(segment, slot.time(), encoded);
        }
    }

    private byte[] address(Slot slot) {
        return OrderedKeys.encode(slot.time() / segmentMs, slot.key(), slot.time(), slot.second());
    }

    /** A new window is often in a segment that only the cache has seen. */
    @Override
    public byte @Nullable [] get(Slot slot) {
        return segments.contains(slot.time() / segmentMs) ? store.readable().get(address(slot)) : null;
    }

    /** The entries by segment, and within a segment by key. */
    @Override
    public KeyValueIterator<Slot, byte[]> scan(Range range) {
        return store.readTogether(source -> Cursor.concat(segmentsOf(range), segment -> range.scan(source, segment)));
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a source is known by its identity
    public KeyValueIterator<Slot, byte[]> scanByTime(Range range) {
        if (range.hasOneKey()) {
            return scan(range);
        }
        Set<Long> indexed = index.completeSegments();
        return store.readTogether(source -> Cursor.concat(
                segmentsOf(range),
                segment -> byTime(source, segment, range, source != data && !indexed.contains(segment))));
    }

    /** A snapshot that is older than the index may have entries that were gone when the segment was indexed. */
    private KeyValueIterator<Slot, byte[]> byTime(ByteReads source, long segment, Range range, boolean olderThanIndex) {
        long start = segment * segmentMs;
        Range part = range.during(Math.max(range.from(), start), start + Math.min(range.to() - start, segmentMs - 1));
        return index.fewTimes(segment, part.from(), part.to())
                .map(times -> Cursor.concat(
                        range.reverse() ? times.descendingIterator() : times.iterator(),
                        time -> range.during(time, time).scan(source, segment)))
                .orElseGet(() -> Cursor.map(
                        fewKeysByTime(source, segment, part)
                                .orElseGet(() -> indexed(segment, part, olderThanIndex ? source : null)),
                        (slot, _) -> {
                            byte[] value = source.get(address(slot));
                            return value == null ? null : KeyValue.pair(slot, value);
                        }));
    }

    private KeyValueIterator<Slot, Boolean> indexed(long segment, Range part, @Nullable ByteReads snapshot) {
        if (snapshot != null) {
            index.include(snapshot, segment);
        }
        return Cursor.map(index.keys(segment, part.from(), part.to(), part.reverse()), (key, _) -> {
            Slot slot = Slot.of(key);
            boolean wanted = (part.keyFrom() == null || slot.key().compareTo(part.keyFrom()) >= 0)
                    && (part.keyTo() == null || slot.key().compareTo(part.keyTo()) <= 0);
            return wanted ? KeyValue.pair(slot, true) : null;
        });
    }

    /** Sorts a narrow range of keys on the heap, because the index would pass all other keys. Empty if the range is wide. */
    private static Optional<KeyValueIterator<Slot, Boolean>> fewKeysByTime(ByteReads source, long segment, Range part) {
        if (part.hasAllKeys()) {
            return Optional.empty();
        }
        List<KeyValue<Slot, Boolean>> keys = new ArrayList<>();
        try (var entries = part.during(0, Long.MAX_VALUE).scan(source, segment)) {
            while (entries.hasNext() && keys.size() < MAX_SORTED_KEYS) {
                keys.add(KeyValue.pair(entries.next().key, true));
            }
            if (entries.hasNext()) {
                return Optional.empty();
            }
        }
        keys.removeIf(entry -> entry.key.time() < part.from() || entry.key.time() > part.to());
        return Optional.of(part.sortedByTime(keys));
    }

    /** Those that exist now. A scan that followed the segments which are added meanwhile might never end. */
    private Iterator<Long> segmentsOf(Range range) {
        NavigableSet<Long> touched = segments.subSet(range.from() / segmentMs, true, range.to() / segmentMs, true);
        return new ArrayList<>(range.reverse() ? touched.descendingSet() : touched).iterator();
    }
}
