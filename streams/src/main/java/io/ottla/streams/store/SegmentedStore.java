package io.ottla.streams.store;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.StateStoreContext;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.jspecify.annotations.Nullable;

/**
 * Entries that expire by time. They sort by segment, so a segment expires with one range deletion. Stream time starts
 * anew whenever the store opens, so a restart ends the effect of a timestamp far ahead.
 *
 * <pre>
 * | time / segment length: 8 | key, see {@link OrderedKeys} | time: 8 | second number: 8 |
 * </pre>
 */
abstract class SegmentedStore extends ByteStore {
    /** Window start and sequence number, or session end and start. */
    record Slot(Bytes key, long time, long second) {}

    private static final long ENTRY_OVERHEAD_BYTES = 96;
    private static final int MAX_SORTED_KEYS = 50_000;
    /** The counter that records the segment length of the entries. */
    private static final long SEGMENT_LENGTH = -100;

    private final ExpiryTime expiry = new ExpiryTime();
    private ExpiryHold hold = new ExpiryHold();
    private @Nullable CacheBudget cacheAbove;
    private long threadBytesSeen;
    private final NavigableSet<Long> segments = new ConcurrentSkipListSet<>();
    private final TimeIndex index;
    private final long retentionMs;
    private volatile long segmentMs;
    private volatile long streamTime = -1;

    SegmentedStore(String name, boolean persistent, long retentionMs, boolean sessions) {
        super(name, persistent);
        this.index = new TimeIndex(data, base, sessions);
        this.retentionMs = retentionMs;
        this.segmentMs = segmentMs(persistent, retentionMs);
    }

    static long segmentMs(boolean persistent, long retentionMs) {
        return persistent ? Math.max(retentionMs / 2, 60_000) : 1;
    }

    @Override
    public void init(StateStoreContext context, StateStore root) {
        if (context instanceof ByteStoreContext below) {
            hold = below.owner().hold;
            hold.attach(retentionMs, () -> {
                Long oldestKept = segments.ceiling(hold.keptFrom() / segmentMs);
                return oldestKept != null && oldestKept < oldestSegment(streamTime);
            });
        }
        super.init(context, root);
    }

    @Override
    void load() {
        streamTime = -1;
        expiry.reset(streamTime);
        segments.clear();
        if (persistent()) {
            adoptSegmentLength();
            index.clear();
        }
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
                segmentMs = counter(SEGMENT_LENGTH, segmentMs);
                byte[] key = entries.peekNextKey();
                if (OrderedKeys.longFromEnd(key, 2 * Long.BYTES) / segmentMs
                        != ByteBuffer.wrap(key).getLong()) {
                    throw new DamagedStoreException(
                            "Store " + name()
                                    + " was written with another retention by a release that did not record it."
                                    + " Start once with the previous retention, or call cleanUp().",
                            null);
                }
            }
        }
        if (counter(SEGMENT_LENGTH, 0) != segmentMs) {
            saveCounter(SEGMENT_LENGTH, segmentMs);
        }
    }

    @Override
    void exclusively(Runnable batch) {
        index.exclusively(batch);
    }

    /** Whether the search for final results is reading. */
    boolean isSearchedForResults() {
        return hold.isRevealed();
    }

    @Override
    public void delayExpiry(CacheBudget budget) {
        if (cacheAbove == null) {
            threadBytesSeen = budget.countWindowBytes(0);
        }
        cacheAbove = budget;
    }

    @Override
    public boolean pastRetention(long time) {
        return time <= streamTime - retentionMs;
    }

    /** How many milliseconds beyond the retention entries stay readable. */
    long extraRetentionMs() {
        return 0;
    }

    long oldestLiveTime() {
        return Math.min(expiry.get() - retentionMs + 1 - extraRetentionMs(), hold.readableFrom());
    }

    private long oldestSegment(long now) {
        long oldestTime = Math.max(0, now - retentionMs + 1);
        return Math.max(0, oldestTime - extraRetentionMs() - (persistent() ? 1 : 0)) / segmentMs;
    }

    void write(Bytes key, long time, long second, byte @Nullable [] value) {
        streamTime = Math.max(streamTime, time);
        advanceExpiry(ENTRY_OVERHEAD_BYTES + key.get().length + (value == null ? 0 : value.length));
        long oldest = Math.min(oldestSegment(expiry.get()), hold.keptFrom() / segmentMs);
        if (!segments.isEmpty() && segments.first() < oldest) {
            data.deleteRange(OrderedKeys.bytesOf(segments.first()), OrderedKeys.bytesOf(oldest));
            segments.headSet(oldest).clear();
            index.expire(oldest, oldest * segmentMs);
        }
        long segment = Math.floorDiv(time, segmentMs);
        if (segment >= oldest) {
            if (segments.add(segment)) {
                index.begun(segment);
            }
            byte[] encoded = OrderedKeys.encode(segment, key, time, second);
            data.put(encoded, value);
            if (value == null) {
                index.deleted(segment, encoded);
            } else {
                index.written(segment, time, encoded);
            }
        } else if (value != null) {
            droppedExpired(time);
        }
    }

    /** The caches of a thread share their budget, so the writes to all its window stores count. */
    private void advanceExpiry(long bytes) {
        if (cacheAbove == null) {
            expiry.written(streamTime, bytes, 0);
            return;
        }
        long threadBytes = cacheAbove.countWindowBytes(bytes);
        // The expiry trails by at least half of its delay.
        expiry.written(streamTime, threadBytes - threadBytesSeen, 2 * Math.min(cacheAbove.limit(), Long.MAX_VALUE / 2));
        threadBytesSeen = threadBytes;
    }

    byte @Nullable [] read(Bytes key, long time, long second) {
        long segment = time / segmentMs;
        // A new window is often in a segment that only the cache has seen.
        return time < oldestLiveTime() || !segments.contains(segment)
                ? null
                : readable().get(OrderedKeys.encode(segment, key, time, second));
    }

    /** The entries by segment, and within a segment by key. */
    KeyValueIterator<Slot, byte[]> slots(
            @Nullable Bytes keyFrom, @Nullable Bytes keyTo, long timeFrom, long to, boolean reverse) {
        return slots(readable(), keyFrom, keyTo, Math.max(0, timeFrom), to, reverse);
    }

    private KeyValueIterator<Slot, byte[]> slots(
            SortedBytes source, @Nullable Bytes keyFrom, @Nullable Bytes keyTo, long from, long to, boolean reverse) {
        if (keyFrom != null && keyTo != null && keyFrom.compareTo(keyTo) > 0) {
            return Cursor.empty();
        }
        KeyValueIterator<byte[], byte[]> entries = Cursor.concat(
                segmentsOf(from, to, reverse),
                segment -> source.scan(
                        keyFrom == null ? OrderedKeys.bytesOf(segment) : OrderedKeys.encode(segment, keyFrom, from),
                        OrderedKeys.afterPrefix(
                                keyTo == null ? OrderedKeys.bytesOf(segment) : OrderedKeys.encode(segment, keyTo, to)),
                        reverse));
        return Cursor.map(entries, (key, value) -> {
            long time = OrderedKeys.longFromEnd(key, 2 * Long.BYTES);
            return time < from || time > to ? null : KeyValue.pair(slotOf(key), value);
        });
    }

    /** The same entries by time. As in Kafka, sessions with the same end come by start on disk, and by key in memory. */
    KeyValueIterator<Slot, byte[]> slotsByTime(
            @Nullable Bytes keyFrom, @Nullable Bytes keyTo, long timeFrom, long to, boolean reverse) {
        if (!persistent() || (keyFrom != null && keyTo != null && keyFrom.compareTo(keyTo) >= 0)) {
            // A segment in memory has one time, and the entries of one key sort by time.
            return slots(keyFrom, keyTo, timeFrom, to, reverse);
        }
        long from = Math.max(0, timeFrom);
        SortedBytes source = readable();
        return Cursor.concat(segmentsOf(from, to, reverse), segment -> {
            long first = Math.max(from, segment * segmentMs);
            long last = segment * segmentMs + Math.min(to - segment * segmentMs, segmentMs - 1);
            return index.fewTimes(segment, first, last)
                    .map(times -> Cursor.concat(
                            reverse ? times.descendingIterator() : times.iterator(),
                            time -> slots(source, keyFrom, keyTo, time, time, reverse)))
                    .orElseGet(() -> indexedSlots(source, keyFrom, keyTo, first, last, reverse));
        });
    }

    /** Both times lie in one segment. */
    private KeyValueIterator<Slot, byte[]> indexedSlots(
            SortedBytes source, @Nullable Bytes keyFrom, @Nullable Bytes keyTo, long from, long to, boolean reverse) {
        long segment = from / segmentMs;
        KeyValueIterator<byte[], byte[]> keys = fewKeysByTime(source, segment, keyFrom, keyTo, reverse)
                .orElseGet(() -> index.keys(segment, from, to, reverse));
        return Cursor.map(keys, (key, unused) -> {
            Slot slot = slotOf(key);
            boolean wanted = slot.time() >= from
                    && slot.time() <= to
                    && (keyFrom == null || slot.key().compareTo(keyFrom) >= 0)
                    && (keyTo == null || slot.key().compareTo(keyTo) <= 0);
            byte[] value = wanted ? source.get(key) : null;
            return value == null ? null : KeyValue.pair(slot, value);
        });
    }

    /** Sorts a narrow range of keys on the heap, because the index would pass all other keys. Empty if the range is wide. */
    private static Optional<KeyValueIterator<byte[], byte[]>> fewKeysByTime(
            SortedBytes source, long segment, @Nullable Bytes keyFrom, @Nullable Bytes keyTo, boolean reverse) {
        if (keyFrom == null && keyTo == null) {
            return Optional.empty();
        }
        byte[] start = keyFrom == null ? OrderedKeys.bytesOf(segment) : OrderedKeys.encode(segment, keyFrom);
        byte[] end = keyTo == null ? OrderedKeys.bytesOf(segment) : OrderedKeys.encode(segment, keyTo);
        List<KeyValue<byte[], byte[]>> keys = new ArrayList<>();
        try (var entries = source.scan(start, OrderedKeys.afterPrefix(end), reverse)) {
            while (entries.hasNext() && keys.size() < MAX_SORTED_KEYS) {
                byte[] key = entries.next().key;
                keys.add(KeyValue.pair(key, key));
            }
            if (entries.hasNext()) {
                return Optional.empty();
            }
        }
        keys.sort(Comparator.comparingLong(
                entry -> (reverse ? -1 : 1) * OrderedKeys.longFromEnd(entry.key, 2 * Long.BYTES)));
        return Optional.of(Cursor.of(keys.iterator()));
    }

    private Iterator<Long> segmentsOf(long from, long to, boolean reverse) {
        if (from > to) {
            return Collections.emptyIterator();
        }
        NavigableSet<Long> touched = segments.subSet(from / segmentMs, true, to / segmentMs, true);
        return reverse ? touched.descendingIterator() : touched.iterator();
    }

    private static Slot slotOf(byte[] key) {
        return new Slot(
                OrderedKeys.key(key),
                OrderedKeys.longFromEnd(key, 2 * Long.BYTES),
                OrderedKeys.longFromEnd(key, Long.BYTES));
    }
}
