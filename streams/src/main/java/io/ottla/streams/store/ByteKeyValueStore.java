package io.ottla.streams.store;

import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.state.HeadersBytesStore;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.ReadOnlyKeyValueStore;
import org.apache.kafka.streams.state.TimestampedBytesStore;
import org.jspecify.annotations.Nullable;

/** The built-in key-value store of bytes. */
class ByteKeyValueStore extends ByteStore implements KeyValueStore<Bytes, byte[]> {
    private Consumer<Bytes> evictions = key -> {};

    ByteKeyValueStore(String name, SortedBytes data) {
        super(name, data);
    }

    @Override
    public boolean reportEvictions(Consumer<Bytes> listener) {
        evictions = listener;
        return evicts();
    }

    @Override
    public ReadOnlyKeyValueStore<Bytes, byte[]> readOnly(IsolationLevel level) {
        return CommittedReads.view(ReadOnlyKeyValueStore.class, this, level);
    }

    @Override
    StoreLayout.Kind kind() {
        return StoreLayout.Kind.KEY_VALUE;
    }

    /** Does not evict: the changelog holds the evictions, which also depended on reads. */
    @Override
    void restore(byte[] key, byte @Nullable [] value, long timestamp, Headers headers) {
        data.put(key, value);
    }

    @Override
    public void put(Bytes key, byte @Nullable [] value) {
        data.put(key.get(), value);
        if (base instanceof MemoryBytes memory) {
            for (Bytes evicted = memory.evict(); evicted != null; evicted = memory.evict()) {
                evictions.accept(evicted);
            }
        }
    }

    @Override
    public byte @Nullable [] putIfAbsent(Bytes key, byte[] value) {
        byte[] old = get(key);
        if (old == null) {
            put(key, value);
        }
        return old;
    }

    @Override
    public void putAll(List<KeyValue<Bytes, byte[]>> entries) {
        entries.forEach(entry -> put(entry.key, entry.value));
    }

    @Override
    public byte @Nullable [] delete(Bytes key) {
        byte[] old = get(key);
        put(key, null);
        return old;
    }

    @Override
    public byte @Nullable [] get(Bytes key) {
        return readable().get(key.get());
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> range(Bytes from, Bytes to) {
        return between(from, to, false);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> reverseRange(Bytes from, Bytes to) {
        return between(from, to, true);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> all() {
        return between(null, null, false);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> reverseAll() {
        return between(null, null, true);
    }

    @Override
    public <S extends Serializer<P>, P> KeyValueIterator<Bytes, byte[]> prefixScan(P prefix, S serializer) {
        byte[] raw = serializer.serialize(null, prefix);
        return scan(raw, OrderedKeys.afterPrefix(raw), false);
    }

    private KeyValueIterator<Bytes, byte[]> between(@Nullable Bytes from, @Nullable Bytes to, boolean reverse) {
        if (from != null && to != null && from.compareTo(to) > 0) {
            return Cursor.empty();
        }
        return scan(from == null ? new byte[0] : from.get(), to == null ? null : OrderedKeys.after(to.get()), reverse);
    }

    KeyValueIterator<Bytes, byte[]> scan(byte[] from, byte @Nullable [] until, boolean reverse) {
        return Cursor.map(readable().scan(from, until, reverse), (key, value) -> KeyValue.pair(Bytes.wrap(key), value));
    }

    @Override
    public long approximateNumEntries() {
        return readable().size();
    }

    static final class Timestamped extends ByteKeyValueStore implements TimestampedBytesStore {
        Timestamped(String name) {
            super(name, new RocksBytes());
        }
    }

    static final class WithHeaders extends ByteKeyValueStore implements HeadersBytesStore {
        private final @Nullable ValueFormat unrecorded;

        WithHeaders(String name, @Nullable ValueFormat unrecorded) {
            super(name, new RocksBytes());
            this.unrecorded = unrecorded;
        }

        @Override
        @Nullable
        ValueFormat unrecordedFormat(ValueFormat wanted) {
            return unrecorded;
        }
    }
}
