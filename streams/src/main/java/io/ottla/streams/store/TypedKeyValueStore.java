package io.ottla.streams.store;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.query.KeyQuery;
import org.apache.kafka.streams.query.Query;
import org.apache.kafka.streams.query.QueryResult;
import org.apache.kafka.streams.query.RangeQuery;
import org.apache.kafka.streams.query.ResultOrder;
import org.apache.kafka.streams.query.TimestampedKeyQuery;
import org.apache.kafka.streams.query.TimestampedKeyWithHeadersQuery;
import org.apache.kafka.streams.query.TimestampedRangeQuery;
import org.apache.kafka.streams.query.TimestampedRangeWithHeadersQuery;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.ReadOnlyKeyValueStore;
import org.apache.kafka.streams.state.TimestampedKeyValueStore;
import org.apache.kafka.streams.state.TimestampedKeyValueStoreWithHeaders;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.apache.kafka.streams.state.ValueTimestampHeaders;
import org.jspecify.annotations.Nullable;

/** The key-value store that processors see. */
class TypedKeyValueStore<K, V> extends CachingStore<KeyValueStore<Bytes, byte[]>, K, V, Bytes, K>
        implements KeyValueStore<K, V> {
    private static final Comparator<Bytes> FORWARD = Comparator.naturalOrder();
    private static final Comparator<Bytes> BACKWARD = Comparator.reverseOrder();

    private final Queue<Bytes> evicted = new ConcurrentLinkedQueue<>();

    /** The changelog needs each eviction in its place among the writes. */
    private final boolean evicts;

    TypedKeyValueStore(KeyValueStore<Bytes, byte[]> inner, StoreOptions options) {
        super(inner, options);
        evicts = layer.reportEvictions(evicted::add);
    }

    /** Logs evictions with the next write, because a query thread can cause them and must not send. */
    @Override
    void log(byte[] key, byte @Nullable [] value, long timestamp, @Nullable Headers headers) {
        for (Bytes gone = evicted.poll(); gone != null; gone = evicted.poll()) {
            super.log(gone.get(), null, currentTimestamp(), null);
        }
        super.log(key, value, timestamp, headers);
    }

    @Override
    byte @Nullable [] getFrom(KeyValueStore<Bytes, byte[]> store, Bytes key) {
        return store.get(key);
    }

    @Override
    void putInto(KeyValueStore<Bytes, byte[]> store, Bytes key, byte @Nullable [] value) {
        store.put(key, value);
    }

    @Override
    KeyValueStore<Bytes, byte[]> newIndex() {
        return new ByteKeyValueStore(name(), new MemoryBytes(MemoryBytes.UNLIMITED));
    }

    @Override
    boolean keepsReads() {
        return true;
    }

    @Override
    Bytes keyOf(Bytes key) {
        return key;
    }

    @Override
    byte[] changelogKey(Bytes key) {
        return key.get();
    }

    @Override
    K typedAddress(Bytes key, Headers headers) {
        return keyFrom(key, headers);
    }

    @Override
    public @Nullable V get(K key) {
        return lookUp("get", rawKey(key));
    }

    /** Gives a row that the deserializer fails on to the callback, without a partition and an offset, and returns null for it. */
    @Nullable
    V get(K key, BiConsumer<ConsumerRecord<byte[], byte[]>, Exception> unreadable) {
        long began = meters.start();
        Bytes address = rawKey(key);
        byte[] raw = lookUpBytes(address);
        try {
            return decode(raw);
        } catch (Exception e) {
            // Asking for the serdes throws if the cause is a closed store.
            unreadable.accept(new ConsumerRecord<>(serdes().topic(), -1, -1, address.get(), format.value(raw)), e);
            return null;
        } finally {
            meters.stop("get", began);
        }
    }

    @Override
    public void put(K key, @Nullable V value) {
        long began = meters.start();
        Headers headers = headersFor(value);
        Bytes raw = rawKey(key, headers);
        update(raw, value, headers);
        meters.stop("put", began);
    }

    @Override
    public @Nullable V putIfAbsent(K key, @Nullable V value) {
        long began = meters.start();
        Headers headers = headersFor(value);
        Bytes raw = rawKey(key, headers);
        V old = cached() ? decode(lookUpBytes(raw)) : putIfAbsentBelow(raw, value, headers);
        if (old == null && cached()) {
            update(raw, value, headers);
        }
        meters.stop("put-if-absent", began);
        return old;
    }

    /** A custom byte store may do this in one step. The same holds for {@code putAll} and {@code delete}. */
    private @Nullable V putIfAbsentBelow(Bytes key, @Nullable V value, Headers headers) {
        byte[] raw = encode(value, headers);
        byte[] old = inner.putIfAbsent(key, format.convert(raw, stored));
        if (old == null) {
            writtenBelow(key, raw, headers);
        }
        return decode(fromInner(old));
    }

    @Override
    public void putAll(List<KeyValue<K, V>> entries) {
        long began = meters.start();
        entries.forEach(entry -> Objects.requireNonNull(entry.key, "key cannot be null"));
        if (cached() || evicts) {
            entries.forEach(entry -> put(entry.key, entry.value));
        } else {
            putAllBelow(entries);
        }
        meters.stop("put-all", began);
    }

    private void putAllBelow(List<KeyValue<K, V>> entries) {
        List<KeyValue<Bytes, byte[]>> converted = new ArrayList<>();
        List<Runnable> logs = new ArrayList<>();
        for (KeyValue<K, V> entry : entries) {
            Headers headers = headersFor(entry.value);
            Bytes key = rawKey(entry.key, headers);
            byte[] raw = encode(entry.value, headers);
            converted.add(KeyValue.pair(key, format.convert(raw, stored)));
            logs.add(() -> writtenBelow(key, raw, headers));
        }
        inner.putAll(converted);
        logs.forEach(Runnable::run);
    }

    @Override
    public @Nullable V delete(K key) {
        long began = meters.start();
        Headers headers = headersFor(null);
        Bytes raw = rawKey(key, headers);
        V old;
        if (cached()) {
            old = decode(lookUpBytes(raw));
            update(raw, null, headers);
        } else {
            byte[] deleted = inner.delete(raw);
            writtenBelow(raw, null, headers);
            old = decode(fromInner(deleted));
        }
        meters.stop("delete", began);
        return old;
    }

    @Override
    public KeyValueIterator<K, V> range(K from, K to) {
        return between(rawBound(from), rawBound(to), false);
    }

    @Override
    public KeyValueIterator<K, V> reverseRange(K from, K to) {
        return between(rawBound(from), rawBound(to), true);
    }

    private KeyValueIterator<K, V> between(@Nullable Bytes from, @Nullable Bytes to, boolean reverse) {
        return reverse
                ? typed("range", BACKWARD, store -> store.reverseRange(from, to))
                : typed("range", FORWARD, store -> store.range(from, to));
    }

    @Override
    public KeyValueIterator<K, V> all() {
        return typed("all", FORWARD, store -> store.all());
    }

    @Override
    public KeyValueIterator<K, V> reverseAll() {
        return typed("all", BACKWARD, store -> store.reverseAll());
    }

    @Override
    public <S extends Serializer<P>, P> KeyValueIterator<K, V> prefixScan(P prefix, S serializer) {
        Objects.requireNonNull(prefix, "prefix cannot be null");
        Objects.requireNonNull(serializer, "prefixKeySerializer cannot be null");
        return typed("prefix-scan", FORWARD, store -> store.prefixScan(prefix, serializer));
    }

    @Override
    public long approximateNumEntries() {
        return spillAndCount() + inner.approximateNumEntries();
    }

    @Override
    public ReadOnlyKeyValueStore<K, V> readOnly(IsolationLevel level) {
        return CommittedReads.view(ReadOnlyKeyValueStore.class, this, level);
    }

    @Override
    List<String> timedOperations() {
        return List.of("get", "put-if-absent", "put-all", "delete", "range", "all", "prefix-scan");
    }

    @Override
    @Nullable
    QueryResult<?> answer(Query<?> query) {
        if (query instanceof KeyQuery<?, ?> one) {
            return QueryResult.forResult(format.valueOf(find(one.getKey(), one.isSkipCache())));
        }
        if (query instanceof RangeQuery<?, ?> range) {
            return found(range.getLowerBound(), range.getUpperBound(), range.resultOrder(), ValueFormat.PLAIN);
        }
        if (format.hasTimestamp && query instanceof TimestampedKeyQuery<?, ?> one) {
            return QueryResult.forResult(format.rewrap(find(one.key(), one.isSkipCache()), ValueFormat.TIMESTAMPED));
        }
        if (format.hasTimestamp && query instanceof TimestampedRangeQuery<?, ?> range) {
            return found(range.lowerBound(), range.upperBound(), range.resultOrder(), ValueFormat.TIMESTAMPED);
        }
        if (format.hasHeaders && query instanceof TimestampedKeyWithHeadersQuery<?, ?> one) {
            return QueryRecords.one(one.key(), find(one.key(), one.isSkipCache()), format);
        }
        if (format.hasHeaders && query instanceof TimestampedRangeWithHeadersQuery<?, ?> range) {
            return QueryRecords.all(within(range.lowerBound(), range.upperBound(), range.resultOrder()), format);
        }
        return null;
    }

    private @Nullable V find(Object key, boolean skipCache) {
        return skipCache ? decode(read(rawKey(key))) : lookUp("get", rawKey(key));
    }

    private QueryResult<?> found(Optional<?> lower, Optional<?> upper, ResultOrder order, ValueFormat shown) {
        return QueryResult.forResult(shownAs(shown, within(lower, upper, order)));
    }

    private KeyValueIterator<K, V> within(Optional<?> lower, Optional<?> upper, ResultOrder order) {
        return between(rawBound(lower.orElse(null)), rawBound(upper.orElse(null)), order == ResultOrder.DESCENDING);
    }

    static final class Timestamped<K, V> extends TypedKeyValueStore<K, ValueAndTimestamp<V>>
            implements TimestampedKeyValueStore<K, V> {
        Timestamped(KeyValueStore<Bytes, byte[]> inner, StoreOptions options) {
            super(inner, options);
        }
    }

    static final class WithHeaders<K, V> extends TypedKeyValueStore<K, ValueTimestampHeaders<V>>
            implements TimestampedKeyValueStoreWithHeaders<K, V> {
        WithHeaders(KeyValueStore<Bytes, byte[]> inner, StoreOptions options) {
            super(inner, options);
        }
    }
}
