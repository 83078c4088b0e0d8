package io.ottla.streams.store;

import java.time.Instant;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.query.MultiVersionedKeyQuery;
import org.apache.kafka.streams.query.Query;
import org.apache.kafka.streams.query.QueryResult;
import org.apache.kafka.streams.query.ResultOrder;
import org.apache.kafka.streams.query.VersionedKeyQuery;
import org.apache.kafka.streams.state.VersionedBytesStore;
import org.apache.kafka.streams.state.VersionedKeyValueStore;
import org.apache.kafka.streams.state.VersionedRecord;
import org.apache.kafka.streams.state.VersionedRecordIterator;
import org.jspecify.annotations.Nullable;

/** The versioned store that processors see. It has no cache, because every version counts. */
final class TypedVersionedStore<K, V> extends TypedStore<VersionedBytesStore, K>
        implements VersionedKeyValueStore<K, V> {
    TypedVersionedStore(VersionedBytesStore inner, StoreOptions options) {
        super(inner, options);
    }

    @Override
    public long put(K key, @Nullable V value, long timestamp) {
        Headers headers = headers();
        Bytes raw = rawKey(key, headers);
        byte[] rawValue = serialize(value, headers);
        long began = meters.start();
        long validTo = inner.put(raw, rawValue, timestamp);
        written(headers);
        log(raw.get(), rawValue, timestamp, null);
        meters.stop("put", began);

        return validTo;
    }

    @Override
    public @Nullable VersionedRecord<V> delete(K key, long timestamp) {
        Headers headers = headers();
        Bytes raw = rawKey(key, headers);
        long began = meters.start();
        byte[] old = inner.delete(raw, timestamp);
        written(headers);
        log(raw.get(), null, timestamp, null);
        meters.stop("delete", began);

        return version(old);
    }

    @Override
    public @Nullable VersionedRecord<V> get(K key) {
        long began = meters.start();
        byte[] found = inner.get(rawKey(key));
        meters.stop("get", began);
        return version(found);
    }

    @Override
    public @Nullable VersionedRecord<V> get(K key, long asOf) {
        long began = meters.start();
        byte[] found = inner.get(rawKey(key), asOf);
        meters.stop("get", began);
        return version(found);
    }

    private @Nullable VersionedRecord<V> version(byte @Nullable [] raw) {
        return raw == null ? null : new VersionedRecord<>(value(raw), ValueFormat.TIMESTAMPED.timestamp(raw));
    }

    @SuppressWarnings("unchecked") // The value serde gives a V.
    private V value(byte[] raw) {
        return (V) deserialize(ValueFormat.TIMESTAMPED.value(raw), headers());
    }

    @Override
    List<String> timedOperations() {
        return List.of("get", "delete");
    }

    @Override
    @Nullable
    QueryResult<?> answer(Query<?> query) {
        if (query instanceof VersionedKeyQuery<?, ?> one) {
            return QueryResult.forResult(versionWithEnd(
                    rawKey(one.key()),
                    one.asOfTimestamp().map(Instant::toEpochMilli).orElse(Long.MAX_VALUE)));
        }
        if (query instanceof MultiVersionedKeyQuery<?, ?> range && inner instanceof ByteVersionedStore builtIn) {
            long from = range.fromTime().map(Instant::toEpochMilli).orElse(Long.MIN_VALUE);
            long to = range.toTime().map(Instant::toEpochMilli).orElse(Long.MAX_VALUE);
            if (from > to) {
                throw new IllegalArgumentException("fromTime must not be after toTime");
            }
            List<VersionedRecord<V>> found = builtIn.history(rawKey(range.key()), from, to, this::value);
            if (range.resultOrder() == ResultOrder.ASCENDING) {
                Collections.reverse(found);
            }
            return QueryResult.forResult(new Versions<>(found.iterator()));
        }
        return null;
    }

    /** Only the built-in store tells when a version was replaced. */
    private @Nullable VersionedRecord<V> versionWithEnd(Bytes key, long asOf) {
        if (inner instanceof ByteVersionedStore builtIn) {
            List<VersionedRecord<V>> found = builtIn.history(key, asOf, asOf, this::value);
            return found.isEmpty() ? null : found.get(0);
        }
        return version(inner.get(key, asOf));
    }

    private record Versions<V>(Iterator<VersionedRecord<V>> found) implements VersionedRecordIterator<V> {
        @Override
        public boolean hasNext() {
            return found.hasNext();
        }

        @Override
        public VersionedRecord<V> next() {
            return found.next();
        }

        @Override
        public void close() {}
    }
}
