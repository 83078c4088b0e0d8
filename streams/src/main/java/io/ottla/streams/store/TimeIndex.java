package io.ottla.streams.store;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.state.KeyValueIterator;

/**
 * Lists the entries of a store with {@link Segments} by their time. A segment is indexed when it is first read in that order, so
 * other stores pay nothing. The index is dropped whenever the store opens, because an earlier release may have written meanwhile.
 * A segment with few times, as of long windows, needs no index: it is read once for each.
 * The index may name entries that are gone, so it needs no part in transactions.
 *
 * <pre>
 * | 0x80 | time: 8 | start of a session, or 0: 8 | the entry's key |
 * </pre>
 */
final class TimeIndex {
    /** Sorts behind all segments, and before the store's counters. */
    private static final byte PREFIX = (byte) 0x80;

    private static final int HEAD_BYTES = 1 + 2 * Long.BYTES;

    /** As long as a timestamp, so that a {@link FormatUpgrade} can take it for a value. */
    private static final byte[] VALUE = new byte[Long.BYTES];

    /** So many passes over a segment cost about as much as its index. */
    private static final int FEW_TIMES = 6;

    /** All times of each segment of windows that has few, and that began since the store opened. */
    private final NavigableMap<Long, NavigableSet<Long>> fewTimes = new TreeMap<>();

    /** The segments whose writes are indexed. */
    private final NavigableSet<Long> followed = new TreeSet<>();

    /** Those of them whose earlier entries are indexed too. */
    private final Set<Long> complete = new HashSet<>();

    private final SortedBytes entries;
    private final SortedBytes files;
    private final boolean sessions;

    /** The index goes straight to {@code files}, on which {@code entries} rests. */
    TimeIndex(SortedBytes entries, SortedBytes files, boolean sessions) {
        this.entries = entries;
        this.files = files;
        this.sessions = sessions;
    }

    synchronized void clear() {
        fewTimes.clear();
        followed.clear();
        complete.clear();
        byte[] from = {PREFIX};
        byte[] until = {PREFIX + 1};
        try (var left = files.scan(from, until, false)) {
            if (left.hasNext()) {
                files.deleteRange(from, until);
            }
        }
    }

    /** Call before the first entry of a segment is written. */
    synchronized void begun(long segment) {
        if (!sessions) {
            fewTimes.put(segment, new TreeSet<>());
        }
    }

    /** The times of a segment between two, both included. Empty if they are many or unknown. */
    synchronized Optional<NavigableSet<Long>> fewTimes(long segment, long from, long to) {
        return Optional.ofNullable(fewTimes.get(segment)).map(all -> new TreeSet<>(all.subSet(from, true, to, true)));
    }

    /** Call after an entry is written. */
    synchronized void written(long segment, long time, byte[] key) {
        Set<Long> times = fewTimes.get(segment);
        if (times != null && times.add(time) && times.size() > FEW_TIMES) {
            fewTimes.remove(segment);
        }
        if (followed.contains(segment)) {
            add(key);
        }
    }

    /**
     * Call after an entry is deleted. A session is deleted whenever it grows. A window stays listed, because a query may read past the
     * transaction that has deleted it.
     */
    synchronized void deleted(long segment, byte[] key) {
        if (sessions && followed.contains(segment)) {
            files.put(indexKey(key), null);
        }
    }

    /** Runs writes that reach the files as one batch. The indexing of a segment neither begins nor ends meanwhile. */
    synchronized void exclusively(Runnable batch) {
        batch.run();
    }

    /** Forgets the segments before this one, which begins at this time. */
    synchronized void expire(long segment, long time) {
        fewTimes.headMap(segment).clear();
        Set<Long> expired = followed.headSet(segment);
        if (!expired.isEmpty()) {
            complete.removeAll(expired);
            expired.clear();
            files.deleteRange(startOf(0), startOf(time));
        }
    }

    /** The keys of a segment's entries between two of its times, both included. */
    KeyValueIterator<byte[], byte[]> keys(long segment, long from, long to, boolean reverse) {
        if (!follow(segment)) {
            index(segment);
        }
        return Cursor.map(
                files.scan(startOf(from), OrderedKeys.afterPrefix(startOf(to)), reverse),
                (key, unused) -> KeyValue.pair(Arrays.copyOfRange(key, HEAD_BYTES, key.length), unused));
    }

    /** Returns whether the segment is complete. */
    private synchronized boolean follow(long segment) {
        followed.add(segment);
        return complete.contains(segment);
    }

    /** Holds no lock of its own while it reads, so that a query does not stop the task. */
    private void index(long segment) {
        byte[] prefix = OrderedKeys.bytesOf(segment);
        byte[] until = OrderedKeys.afterPrefix(prefix);
        // Entries only move down, so none is missed in this order. Queries still see those that a transaction has
        // deleted.
        entries.forEachWaitingKey(prefix, until, this::add);
        include(files, segment);
        synchronized (this) {
            if (followed.contains(segment)) {
                complete.add(segment);
            }
        }
    }

    /** Lists the entries that these bytes have in a segment. */
    void include(ByteReads source, long segment) {
        byte[] prefix = OrderedKeys.bytesOf(segment);
        try (var all = source.scan(prefix, OrderedKeys.afterPrefix(prefix), false)) {
            all.forEachRemaining(entry -> add(entry.key));
        }
    }

    /** The segments whose entries are all listed. */
    synchronized Set<Long> completeSegments() {
        return Set.copyOf(complete);
    }

    private void add(byte[] key) {
        files.put(indexKey(key), VALUE);
    }

    private byte[] indexKey(byte[] key) {
        return ByteBuffer.allocate(HEAD_BYTES + key.length)
                .put(PREFIX)
                .putLong(OrderedKeys.longFromEnd(key, 2 * Long.BYTES))
                .putLong(sessions ? OrderedKeys.longFromEnd(key, Long.BYTES) : 0)
                .put(key)
                .array();
    }

    private static byte[] startOf(long time) {
        return ByteBuffer.allocate(1 + Long.BYTES).put(PREFIX).putLong(time).array();
    }
}
