package io.ottla.streams.store;

import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.query.Query;
import org.apache.kafka.streams.query.QueryResult;
import org.apache.kafka.streams.query.TimestampedWindowKeyWithHeadersQuery;
import org.apache.kafka.streams.query.TimestampedWindowRangeWithHeadersQuery;
import org.apache.kafka.streams.query.WindowKeyQuery;
import org.apache.kafka.streams.query.WindowRangeQuery;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.ReadOnlyWindowStore;
import org.apache.kafka.streams.state.TimestampedWindowStore;
import org.apache.kafka.streams.state.TimestampedWindowStoreWithHeaders;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.apache.kafka.streams.state.ValueTimestampHeaders;
import org.apache.kafka.streams.state.WindowBytesStoreSupplier;
import org.apache.kafka.streams.state.WindowStore;
import org.apache.kafka.streams.state.WindowStoreIterator;
import org.jspecify.annotations.Nullable;

/** The window store that processors see. */
class TypedWindowStore<K, V> extends CachingStore<WindowStore<Bytes, byte[]>, K, V, Windowed<Bytes>, Windowed<K>>
        implements WindowStore<K, V> {
    static final Comparator<Windowed<Bytes>> FORWARD = Comparator.<Windowed<Bytes>, Bytes>comparing(Windowed::key)
            .thenComparingLong(address -> address.window().start());
    private static final Comparator<Windowed<Bytes>> BACKWARD = FORWARD.reversed();

    final WindowBytesStoreSupplier shape;
    private int sequence;

    TypedWindowStore(WindowBytesStoreSupplier shape, StoreOptions options) {
        super(shape.get(), options);
        this.shape = shape;
    }

    @Override
    byte @Nullable [] getFrom(WindowStore<Bytes, byte[]> store, Windowed<Bytes> address) {
        return store.fetch(address.key(), address.window().start());
    }

    @Override
    public boolean expired(Windowed<Bytes> address) {
        return layer.pastRetention(address.window().start());
    }

    @Override
    void putInto(WindowStore<Bytes, byte[]> store, Windowed<Bytes> address, byte @Nullable [] value) {
        store.put(address.key(), value, address.window().start());
    }

    @Override
    WindowStore<Bytes, byte[]> newIndex() {
        return new ByteWindowStore(
                new StoreSuppliers.WindowShape(name(), Long.MAX_VALUE, shape.windowSize(), false, false, false), null);
    }

    @Override
    Bytes keyOf(Windowed<Bytes> address) {
        return address.key();
    }

    @Override
    byte[] changelogKey(Windowed<Bytes> address) {
        if (shape.retainDuplicates()) {
            sequence = layer.lastDuplicate().orElse((sequence + 1) & Integer.MAX_VALUE);
        }
        return ChangelogKeys.ofWindow(address.key(), address.window().start(), sequence);
    }

    @Override
    Windowed<K> typedAddress(Windowed<Bytes> address, Headers headers) {
        return new Windowed<>(keyFrom(address.key(), headers), address.window());
    }

    @Override
    public void put(K key, @Nullable V value, long start) {
        long began = meters.start();
        Headers headers = headersFor(value);
        Bytes raw = rawKey(key, headers);
        update(ByteWindowStore.windowed(raw, start, shape.windowSize()), value, headers);
        meters.stop("put", began);
    }

    @Override
    public @Nullable V fetch(K key, long start) {
        return start < 0 ? null : lookUp("fetch", ByteWindowStore.windowed(rawKey(key), start, shape.windowSize()));
    }

    @Override
    public WindowStoreIterator<V> fetch(K key, long from, long to) {
        return ofKey(rawKey(key), from, to, false);
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> fetch(K keyFrom, K keyTo, long from, long to) {
        return typed("fetch", FORWARD, store -> store.fetch(rawBound(keyFrom), rawBound(keyTo), from, to));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> fetchAll(long from, long to) {
        return typed("fetch", FORWARD, store -> store.fetchAll(from, to));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> all() {
        return typed("fetch", FORWARD, store -> store.all());
    }

    @Override
    public WindowStoreIterator<V> backwardFetch(K key, long from, long to) {
        return ofKey(rawKey(key), from, to, true);
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFetch(K keyFrom, K keyTo, long from, long to) {
        return typed("fetch", BACKWARD, store -> store.backwardFetch(rawBound(keyFrom), rawBound(keyTo), from, to));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFetchAll(long from, long to) {
        return typed("fetch", BACKWARD, store -> store.backwardFetchAll(from, to));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardAll() {
        return typed("fetch", BACKWARD, store -> store.backwardAll());
    }

    private WindowStoreIterator<V> ofKey(Bytes key, long from, long to, boolean reverse) {
        KeyValueIterator<Long, byte[]> windows = reverse
                ? scan(store -> store.backwardFetch(key, from, to), Comparator.<Long>reverseOrder())
                : scan(store -> store.fetch(key, from, to), Comparator.<Long>naturalOrder());
        return Cursor.byTime(Cursor.map(
                meters.track("fetch", windows), (start, raw) -> KeyValue.pair(start, decode(fromInner(raw)))));
    }

    @Override
    public ReadOnlyWindowStore<K, V> readOnly(IsolationLevel level) {
        return CommittedReads.view(ReadOnlyWindowStore.class, this, level);
    }

    @Override
    List<String> timedOperations() {
        return List.of("fetch");
    }

    @Override
    @Nullable
    QueryResult<?> answer(Query<?> query) {
        // Headers never show, and neither does a timestamp that the files do not have.
        ValueFormat shown = format.hasTimestamp && stored.hasTimestamp ? ValueFormat.TIMESTAMPED : ValueFormat.PLAIN;
        if (query instanceof WindowKeyQuery<?, ?> one) {
            long from = StoreTimes.millis(one.getTimeFrom().orElseThrow());
            long to = StoreTimes.millis(one.getTimeTo().orElseThrow());
            return QueryResult.forResult(Cursor.byTime(shownAs(shown, ofKey(rawKey(one.getKey()), from, to, false))));
        }
        if (query instanceof WindowRangeQuery<?, ?> range && range.getKey().isEmpty()) {
            return QueryResult.forResult(shownAs(
                    shown,
                    fetchAll(
                            range.getTimeFrom().orElseThrow(), range.getTimeTo().orElseThrow())));
        }
        if (format.hasHeaders && query instanceof TimestampedWindowKeyWithHeadersQuery<?, ?> one) {
            Bytes key = rawKey(one.key());
            var windows = ofKey(
                    key,
                    StoreTimes.millis(one.timeFrom().orElseThrow()),
                    StoreTimes.millis(one.timeTo().orElseThrow()),
                    false);
            return QueryRecords.all(
                    Cursor.map(
                            windows,
                            (start, value) -> KeyValue.pair(
                                    new Windowed<>(
                                            one.key(),
                                            ByteWindowStore.windowed(key, start, shape.windowSize())
                                                    .window()),
                                    value)),
                    format);
        }
        if (format.hasHeaders
                && query instanceof TimestampedWindowRangeWithHeadersQuery<?, ?> range
                && range.key().isEmpty()) {
            return QueryRecords.all(
                    fetchAll(range.timeFrom().orElseThrow(), range.timeTo().orElseThrow()), format);
        }
        return null;
    }

    static final class Timestamped<K, V> extends TypedWindowStore<K, ValueAndTimestamp<V>>
            implements TimestampedWindowStore<K, V> {
        Timestamped(WindowBytesStoreSupplier shape, StoreOptions options) {
            super(shape, options);
        }
    }

    static final class WithHeaders<K, V> extends TypedWindowStore<K, ValueTimestampHeaders<V>>
            implements TimestampedWindowStoreWithHeaders<K, V> {
        WithHeaders(WindowBytesStoreSupplier shape, StoreOptions options) {
            super(shape, options);
        }
    }
}
