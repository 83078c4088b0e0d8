package io.ottla.streams.store;

import static io.ottla.streams.store.VersionFormat.isDeletion;
import static io.ottla.streams.store.VersionFormat.isRetractable;
import static io.ottla.streams.store.VersionFormat.slot;
import static io.ottla.streams.store.VersionFormat.stored;
import static io.ottla.streams.store.VersionFormat.timeOf;
import static io.ottla.streams.store.VersionFormat.timestamped;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.VersionedBytesStore;
import org.apache.kafka.streams.state.VersionedKeyValueStore;
import org.apache.kafka.streams.state.VersionedRecord;
import org.jspecify.annotations.Nullable;

/**
 * The built-in versioned store. Its stream time starts anew whenever it opens.
 *
 * <p>A value written after the whole history of an absent key is retractable: a deletion with the same timestamp removes
 * it and leaves no tombstone, so an older write can still become the latest version. It stays retractable until a
 * version is written after it or directly before it. Kafka's store behaves this way, and join results depend on it.
 */
final class ByteVersionedStore extends ByteKeyValueStore implements VersionedBytesStore {

    /** The header of a changelog record whose write the store has taken. Kafka's library and releases up to 0.3.0 log the others too. */
    static final String KEPT = "ottla.kept";

    private static final int PUTS_PER_SWEEP = 1024;

    /** The counter with the changelog offset of the last transaction. */
    private static final long LAST_OFFSET = -101;

    private final long historyMs;
    private volatile long streamTime = -1;
    private byte[] sweepFrom = new byte[0];
    private int puts;

    ByteVersionedStore(String name, long historyMs) {
        super(name, new RocksBytes());
        this.historyMs = historyMs;
    }

    @Override
    void load() {
        streamTime = -1;
    }

    @Override
    public VersionedBytesStore readOnly(IsolationLevel level) {
        return CommittedReads.view(VersionedBytesStore.class, this, level);
    }

    @Override
    StoreLayout.Kind kind() {
        return StoreLayout.Kind.VERSIONED;
    }

    /**
     * A record that is marked as {@link #KEPT} is never too old, because its writer's stream time may have started anew. Any other may be
     * a refused write. That changes no row, but compaction may have left only this record of its key.
     */
    @Override
    void restore(byte[] key, byte @Nullable [] value, long timestamp, Headers headers) {
        if (!expired(timestamp) || headers.lastHeader(KEPT) != null || newestTime(Bytes.wrap(key)) < 0) {
            write(Bytes.wrap(key), value, timestamp);
        }
    }

    /** A write that is replayed onto later ones can have another effect than at first. */
    @Override
    public void noteLastOffset(long offset) {
        if (approximateNumUncommittedBytes() > 0) {
            saveCounter(LAST_OFFSET, offset);
        }
    }

    @Override
    public long lastNotedOffset() {
        return counter(LAST_OFFSET, -1);
    }

    /** Whether a write for this time is refused. */
    boolean expired(long timestamp) {
        return timestamp < streamTime - historyMs;
    }

    private KeyValueIterator<byte[], byte[]> notAfter(Bytes key, long timestamp) {
        return readable().scan(slot(key, timestamp), OrderedKeys.afterPrefix(VersionFormat.prefix(key)), false);
    }

    @Override
    public long put(Bytes key, byte @Nullable [] value, long timestamp) {
        if (expired(timestamp)) {
            droppedExpired(timestamp);
            return VersionedKeyValueStore.PUT_RETURN_CODE_NOT_PUT;
        }
        return write(key, value, timestamp);
    }

    private long write(Bytes key, byte @Nullable [] value, long timestamp) {
        streamTime = Math.max(streamTime, timestamp);
        if (++puts % PUTS_PER_SWEEP == 0) {
            sweep();
        }
        KeyValue<byte[], byte[]> newest = versionAt(key, Long.MAX_VALUE);
        if (newest != null && timestamp < timeOf(newest.key)) {
            return putLate(key, value, timestamp, newest);
        }
        boolean replaces = newest != null && timestamp == timeOf(newest.key);
        boolean retractable = newest == null || (replaces ? isRetractable(newest.value) : isDeletion(newest.value));
        if (value == null && replaces && retractable) {
            data.put(slot(key, timestamp), null);
        } else {
            data.put(slot(key, timestamp), stored(value, timestamp, retractable));
        }
        return VersionedKeyValueStore.PUT_RETURN_CODE_VALID_TO_UNDEFINED;
    }

    /** The timestamp of a key's newest version, which may be a deletion; -1 without one. */
    long newestTime(Bytes key) {
        KeyValue<byte[], byte[]> newest = versionAt(key, Long.MAX_VALUE);
        return newest == null ? -1 : timeOf(newest.key);
    }

    /** Returns the timestamp of the next version. */
    private long putLate(Bytes key, byte @Nullable [] value, long timestamp, KeyValue<byte[], byte[]> newest) {
        long validTo;
        try (var newer = data.scan(VersionFormat.prefix(key), slot(key, timestamp), true)) {
            validTo = timeOf(newer.peekNextKey());
        }
        if (validTo == timeOf(newest.key) && isRetractable(newest.value)) {
            data.put(newest.key, timestamped(newest));
        }
        data.put(slot(key, timestamp), stored(value, timestamp, false));
        return validTo;
    }

    private @Nullable KeyValue<byte[], byte[]> versionAt(Bytes key, long timestamp) {
        return readable().first(slot(key, timestamp), OrderedKeys.afterPrefix(VersionFormat.prefix(key)));
    }

    @Override
    public void put(Bytes key, byte @Nullable [] value) {
        throw new UnsupportedOperationException("A versioned store needs a timestamp with each write");
    }

    @Override
    public byte @Nullable [] get(Bytes key) {
        return get(key, Long.MAX_VALUE);
    }

    /** Before the history begins, only the latest version can be found. */
    @Override
    public byte @Nullable [] get(Bytes key, long asOf) {
        KeyValue<byte[], byte[]> version = versionAt(key, expired(asOf) ? Long.MAX_VALUE : asOf);
        return version == null || isDeletion(version.value) || timeOf(version.key) > asOf ? null : timestamped(version);
    }

    @Override
    public byte @Nullable [] delete(Bytes key, long timestamp) {
        byte[] old = expired(timestamp) ? null : get(key, timestamp);
        put(key, null, timestamp);
        return old;
    }

    @Override
    KeyValueIterator<Bytes, byte[]> scan(byte[] from, byte @Nullable [] until, boolean reverse) {
        throw new UnsupportedOperationException("A versioned store has no range queries");
    }

    /** The versions that were valid at some time in the range, newest first. An expired range has at most the latest. */
    <V> List<VersionedRecord<V>> history(Bytes key, long from, long to, Function<byte[], V> decode) {
        List<VersionedRecord<V>> found = new ArrayList<>();
        Long validTo = null;
        try (var versions = notAfter(key, Long.MAX_VALUE)) {
            while (versions.hasNext() && (validTo == null || (validTo > from && !expired(to)))) {
                var version = versions.next();
                long time = timeOf(version.key);
                if (!isDeletion(version.value) && time <= to) {
                    V value = decode.apply(timestamped(version));
                    found.add(
                            validTo == null
                                    ? new VersionedRecord<>(value, time)
                                    : new VersionedRecord<>(value, time, validTo));
                }
                validTo = time;
            }
        }
        return found;
    }

    /** Deletes versions that no read can reach. Each call visits more entries than were written since the last. */
    private void sweep() {
        try (var entries = data.scan(sweepFrom, VersionFormat.end(), false)) {
            int visited = 0;
            while (entries.hasNext() && visited < 2 * PUTS_PER_SWEEP) {
                visited += sweepKey(entries);
            }
            sweepFrom = entries.hasNext() ? VersionFormat.prefix(OrderedKeys.key(entries.peekNextKey())) : new byte[0];
        }
    }

    private int sweepKey(KeyValueIterator<byte[], byte[]> entries) {
        Bytes key = OrderedKeys.key(entries.peekNextKey());
        KeyValue<byte[], byte[]> newestExpired = null;
        int visited = 0;
        for (; entries.hasNext() && OrderedKeys.key(entries.peekNextKey()).equals(key); visited++) {
            var version = entries.next();
            if (newestExpired != null) {
                data.put(version.key, null);
            } else if (expired(timeOf(version.key))) {
                newestExpired = version;
            }
        }
        // A deletion goes last, or a concurrent query could see the value that it hid.
        if (newestExpired != null && isDeletion(newestExpired.value)) {
            data.put(newestExpired.key, null);
        }
        return visited;
    }
}
