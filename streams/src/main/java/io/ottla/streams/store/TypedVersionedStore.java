package io.ottla.streams.store;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.query.MultiVersionedKeyQuery;
import org.apache.kafka.streams.query.PositionBound;
import org.apache.kafka.streams.query.Query;
import org.apache.kafka.streams.query.QueryConfig;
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
    /** The header of a changelog record that repeats an earlier one. */
    private static final String AGAIN = "ottla.again";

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
        if (validTo != PUT_RETURN_CODE_NOT_PUT) {
            logVersion(raw, rawValue, timestamp, validTo != PUT_RETURN_CODE_VALID_TO_UNDEFINED);
        }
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
        if (!(inner instanceof ByteVersionedStore builtIn && builtIn.expired(timestamp))) {
            logVersion(raw, null, timestamp, true);
        }
        meters.stop("delete", began);

        return version(old);
    }

    /**
     * Compaction keeps the last record of a key. So a write that the store has refused is not logged, and the newest version is logged
     * again behind an older one.
     */
    private void logVersion(Bytes key, byte @Nullable [] value, long timestamp, boolean mayBeOlder) {
        log(key.get(), value, timestamp, kept());
        if (!mayBeOlder) {
            return;
        }
        byte[] newest = inner.get(key);
        long newestMs = newest != null
                ? ValueFormat.TIMESTAMPED.timestamp(newest)
                : inner instanceof ByteVersionedStore builtIn ? builtIn.newestTime(key) : timestamp;
        if (newestMs > timestamp) {
            Headers again = kept().add(AGAIN, new byte[0]);
            log(key.get(), newest == null ? null : ValueFormat.TIMESTAMPED.value(newest), newestMs, again);
        }
    }

    private static Headers kept() {
        return new RecordHeaders().add(ByteVersionedStore.KEPT, new byte[0]);
    }

    @Override
    public @Nullable VersionedRecord<V> get(K key) {
        long began = meters.start();
        byte[] found = readable().get(rawKey(key));
        meters.stop("get", began);
        return version(found);
    }

    @Override
    public @Nullable VersionedRecord<V> get(K key, long asOf) {
        long began = meters.start();
        byte[] found = readable().get(rawKey(key), asOf);
        meters.stop("get", began);
        return version(found);
    }

    private VersionedBytesStore readable() {
        return CommittedReads.active() ? inner.readOnly(IsolationLevel.READ_COMMITTED) : inner;
    }

    private @Nullable VersionedRecord<V> version(byte @Nullable [] raw) {
        return raw == null ? null : new VersionedRecord<>(value(raw), ValueFormat.TIMESTAMPED.timestamp(raw));
    }

    @SuppressWarnings("unchecked") // The value serde gives a V.
    private V value(byte[] raw) {
        return (V) deserialize(ValueFormat.TIMESTAMPED.value(raw), headers());
    }

    @Override
    public VersionedKeyValueStore<K, V> readOnly(IsolationLevel level) {
        return CommittedReads.view(VersionedKeyValueStore.class, this, level);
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
        if (query instanceof MultiVersionedKeyQuery<?, ?> range) {
            long from = range.fromTime().map(Instant::toEpochMilli).orElse(Long.MIN_VALUE);
            long to = range.toTime().map(Instant::toEpochMilli).orElse(Long.MAX_VALUE);
            if (from > to) {
                throw new IllegalArgumentException("fromTime must not be after toTime");
            }
            if (!(inner instanceof ByteVersionedStore builtIn)) {
                return askCustomStore(range, from, to);
            }
            List<VersionedRecord<V>> found = builtIn.history(rawKey(range.key()), from, to, this::value);
            if (range.resultOrder() == ResultOrder.ASCENDING) {
                Collections.reverse(found);
            }
            return QueryResult.forResult(new Versions<>(found.iterator()));
        }
        return null;
    }

    /** The interface of byte stores has no history, so a custom one gets the query with a serialized key. */
    @SuppressWarnings("unchecked") // The value serde gives a V.
    private QueryResult<?> askCustomStore(MultiVersionedKeyQuery<?, ?> range, long from, long to) {
        MultiVersionedKeyQuery<Bytes, byte[]> raw = MultiVersionedKeyQuery.<Bytes, byte[]>withKey(rawKey(range.key()))
                .fromTime(Instant.ofEpochMilli(from))
                .toTime(Instant.ofEpochMilli(to));
        raw = switch (range.resultOrder()) {
            case ASCENDING -> raw.withAscendingTimestamps();
            case DESCENDING -> raw.withDescendingTimestamps();
            case ANY -> raw;
        };
        QueryResult<VersionedRecordIterator<byte[]>> answer = inner.query(
                raw,
                PositionBound.unbounded(),
                new QueryConfig(
                        false,
                        CommittedReads.active() ? IsolationLevel.READ_COMMITTED : IsolationLevel.READ_UNCOMMITTED));
        if (answer.isFailure()) {
            return answer;
        }
        List<VersionedRecord<V>> found = new ArrayList<>();
        try (var versions = answer.getResult()) {
            versions.forEachRemaining(version -> {
                V value = (V) deserialize(version.value(), headers());
                found.add(version.validTo()
                        .map(end -> new VersionedRecord<>(value, version.timestamp(), end))
                        .orElseGet(() -> new VersionedRecord<>(value, version.timestamp())));
            });
        }
        return QueryResult.forResult(new Versions<>(found.iterator()));
    }

    /** Only the built-in store tells when a version was replaced. */
    private @Nullable VersionedRecord<V> versionWithEnd(Bytes key, long asOf) {
        if (inner instanceof ByteVersionedStore builtIn) {
            List<VersionedRecord<V>> found = builtIn.history(key, asOf, asOf, this::value);
            return found.isEmpty() ? null : found.get(0);
        }
        return version(readable().get(key, asOf));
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
