package io.ottla.streams.store;

import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.processor.RecordContext;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.StateStoreContext;
import org.apache.kafka.streams.processor.internals.ProcessorRecordContext;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.jspecify.annotations.Nullable;

/**
 * A typed store with an optional write cache, whose values may have timestamps and headers.
 *
 * @param <R> the serialized address of an entry
 * @param <F> the typed address, which flush listeners receive
 */
abstract class CachingStore<S extends StateStore, K, V, R, F> extends TypedStore<S, K>
        implements CachedStore<F, V>, WriteCache.Backing<R> {
    private @Nullable WriteCache<R> cache;
    /** Only for a cache above a custom byte store. */
    private @Nullable Overlay<S, R> overlay;

    /** Names this store's values in {@link KeptValues}. */
    private volatile Object keptToken = new Object();

    private @Nullable FlushListener<F, V> listener;
    private boolean sendOldValues;

    CachingStore(S inner, StoreOptions options) {
        super(inner, options);
    }

    abstract byte @Nullable [] getFrom(S store, R address);

    abstract void putInto(S store, R address, byte @Nullable [] value);

    /** An empty byte store of the same kind on the heap, in which nothing expires. */
    abstract S newIndex();

    abstract Bytes keyOf(R address);

    abstract byte[] changelogKey(R address);

    abstract F typedAddress(R address, Headers headers);

    @Override
    public void init(StateStoreContext context, StateStore root) {
        super.init(context, root);
        if (task != null && options.caching()) {
            Sensor hits = task.meters()
                    .info
                    .child(
                            "stream-record-cache-metrics",
                            Map.of("record-cache-id", context.taskId() + "-" + name()),
                            Sensor.RecordingLevel.DEBUG)
                    .range("hit-ratio");
            cache = new WriteCache<>(this, task.cacheBudget(), task.meters().cachedBytes, hits);
            overlay = layer.isCustom() ? new Overlay<>(inner, this::newIndex, this::putInto) : null;
        }
    }

    @Override
    boolean cached() {
        return cache != null;
    }

    @Override
    public byte @Nullable [] read(R address) {
        return fromInner(getFrom(CommittedReads.active() ? committedBytes() : inner, address));
    }

    /** Whether a cache keeps what a processor has read from a custom byte store, as Kafka's does for this kind of store. */
    boolean keepsReads() {
        return false;
    }

    @Override
    public byte @Nullable [] lookUpBelow(R address) {
        if (overlay == null || task == null) {
            return read(address);
        }
        byte[] value = task.cacheBudget().kept.get(keptToken, address);
        if (value == null) {
            value = read(address);
            if (keepsReads() && currentRecord() != null) {
                keep(address, value);
            }
        }
        return value;
    }

    @Override
    public void write(R address, byte @Nullable [] value) {
        putInto(inner, address, format.convert(value, stored));
        keep(address, value);
    }

    private void keep(R address, byte @Nullable [] value) {
        if (overlay != null && task != null) {
            CacheBudget budget = task.cacheBudget();
            budget.kept.put(keptToken, address, keyOf(address).get().length, value);
            budget.makeRoom();
        }
    }

    @Override
    public void forgetKeptValues() {
        if (overlay != null) {
            keptToken = new Object();
        }
    }

    @Override
    public boolean show(R address, byte @Nullable [] value) {
        if (overlay != null) {
            overlay.show(address, format.convert(value, stored));
        }
        return overlay != null;
    }

    @Override
    public void hide(R address) {
        Objects.requireNonNull(overlay).hide(address);
    }

    byte @Nullable [] fromInner(byte @Nullable [] value) {
        return stored.convert(value, format);
    }

    /** The headers for the serializers of a write. Those of a deletion in a store with headers go only to its changelog. */
    Headers headersFor(@Nullable V value) {
        if (!format.hasHeaders) {
            return headers();
        }
        return value == null ? new RecordHeaders(headers()) : Objects.requireNonNull(format.headersOf(value));
    }

    /** The headers for the deserializers of an entry. */
    private Headers headersIn(byte @Nullable [] raw) {
        Headers own = raw == null ? null : format.headers(raw);
        return own == null ? headers() : own;
    }

    @Nullable
    V decode(byte @Nullable [] raw) {
        return raw == null ? null : decode(raw, headersIn(raw));
    }

    @SuppressWarnings("unchecked") // V is the type that the format wraps values in.
    private @Nullable V decode(byte[] raw, Headers headers) {
        return (V) format.wrap(deserialize(format.value(raw), headers), format.timestamp(raw), headers);
    }

    @Nullable
    V lookUp(String operation, R address) {
        long began = meters.start();
        V value = decode(lookUpBytes(address));
        meters.stop(operation, began);
        return value;
    }

    byte @Nullable [] lookUpBytes(R address) {
        return cache == null || CommittedReads.active() ? read(address) : cache.get(address);
    }

    /** Writes a value, or deletes for null. The key was serialized with the headers from {@link #headersFor}. */
    void update(R address, @Nullable V value, Headers headers) {
        byte[] raw = encode(value, headers);
        if (cache == null) {
            write(address, raw);
            writtenBelow(address, raw, headers);
            return;
        }
        // Set here and not in init(), so that restored windows expire without delay.
        if (task != null) {
            layer.delayExpiry(task.cacheBudget());
        }
        RecordContext origin = currentRecord();
        cache.put(
                address,
                keyOf(address).get().length,
                raw,
                value == null && format.hasHeaders ? withHeaders(origin, headers) : origin);
        written(headers);
    }

    byte @Nullable [] encode(@Nullable V value, Headers headers) {
        return value == null
                ? null
                : format.encode(serialize(format.valueOf(value), headers), format.timestampOf(value), headers);
    }

    /** Notes and logs a write that went to the byte store without a cache. */
    void writtenBelow(R address, byte @Nullable [] raw, Headers headers) {
        written(headers);
        logUpdate(address, raw, headers);
    }

    private static @Nullable RecordContext withHeaders(@Nullable RecordContext record, Headers headers) {
        return record == null
                ? null
                : new ProcessorRecordContext(
                        record.timestamp(), record.offset(), record.partition(), record.topic(), headers);
    }

    void logUpdate(R address, byte @Nullable [] raw, Headers headers) {
        log(
                changelogKey(address),
                format.value(raw),
                format.hasTimestamp && raw != null ? format.timestamp(raw) : currentTimestamp(),
                format.hasHeaders ? headers : null);
    }

    /** Runs a range read that also sees the cached updates. Values come as the byte store holds them. */
    <A> KeyValueIterator<A, byte[]> scan(Function<S, KeyValueIterator<A, byte[]>> read, Comparator<A> order) {
        spill();
        if (CommittedReads.active()) {
            return read.apply(committedBytes());
        }
        return overlay == null ? read.apply(inner) : overlay.scan(read, order);
    }

    /** A built-in byte store knows the calling thread's level by itself. */
    private S committedBytes() {
        return layer.isCustom() ? CommittedReads.viewOfBytes(inner) : inner;
    }

    /** Makes the cached updates visible below the cache. Returns how many values the byte store does not count. */
    long spillAndCount() {
        spill();
        return overlay == null || CommittedReads.active() ? 0 : overlay.shownValues();
    }

    private void spill() {
        serdes();
        if (cache != null && !CommittedReads.active()) {
            cache.spill();
        }
    }

    KeyValueIterator<F, V> typed(String operation, Comparator<R> order, Function<S, KeyValueIterator<R, byte[]>> read) {
        return Cursor.map(meters.track(operation, scan(read, order)), (address, value) -> {
            byte[] raw = fromInner(value);
            Headers headers = headersIn(raw);
            return KeyValue.pair(typedAddress(address, headers), raw == null ? null : decode(raw, headers));
        });
    }

    /** The entries with their values in a poorer format, for queries. */
    <A> KeyValueIterator<A, Object> shownAs(ValueFormat target, KeyValueIterator<A, V> entries) {
        return Cursor.map(entries, (key, value) -> KeyValue.pair(key, format.rewrap(value, target)));
    }

    @Override
    public void stage(Runnable writes) {
        layer.stage(writes);
    }

    @Override
    public void persistStaged() {
        layer.persistStaged();
    }

    @Override
    public boolean needsOldValue(byte @Nullable [] newValue) {
        return listener != null && (sendOldValues || newValue == null);
    }

    @Override
    public void publish(
            R address, byte @Nullable [] value, byte @Nullable [] oldValue, @Nullable RecordContext origin) {
        StorePosition.advance(position.published, origin);
        if (listener != null && value == null && oldValue == null) {
            return;
        }
        Objects.requireNonNull(task).runWith(origin, () -> {
            Headers headers = headersIn(value);
            logUpdate(address, value, headers);
            if (listener != null) {
                listener.apply(
                        typedAddress(address, headers),
                        value == null ? null : decode(value, headers),
                        sendOldValues ? decode(oldValue) : null,
                        currentTimestamp());
            }
        });
    }

    @Override
    public boolean setFlushListener(FlushListener<F, V> listener, boolean sendOldValues) {
        this.listener = listener;
        this.sendOldValues = sendOldValues;
        return cache != null;
    }

    @Override
    public boolean dirty() {
        return cache != null && cache.dirty();
    }

    @Override
    public void flushCache() {
        if (cache != null) {
            cache.flush();
        }
    }

    @Override
    public void commit(Map<TopicPartition, Long> changelogOffsets) {
        flushCache();
        super.commit(changelogOffsets);
    }

    @Override
    public void close() {
        try {
            if (cache != null) {
                cache.discard();
            }
        } finally {
            super.close();
        }
    }
}
