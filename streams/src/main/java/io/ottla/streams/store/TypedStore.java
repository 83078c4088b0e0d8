package io.ottla.streams.store;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.processor.RecordContext;
import org.apache.kafka.streams.processor.StateRestoreCallback;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.StateStoreContext;
import org.apache.kafka.streams.query.KeyQuery;
import org.apache.kafka.streams.query.Position;
import org.apache.kafka.streams.query.PositionBound;
import org.apache.kafka.streams.query.Query;
import org.apache.kafka.streams.query.QueryConfig;
import org.apache.kafka.streams.query.QueryResult;
import org.apache.kafka.streams.query.TimestampedKeyQuery;
import org.apache.kafka.streams.query.TimestampedKeyWithHeadersQuery;
import org.apache.kafka.streams.state.StateSerdes;
import org.apache.kafka.streams.state.VersionedBytesStore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds serdes, a changelog, metrics and a position to a byte store, built in or the user's own. */
abstract class TypedStore<S extends StateStore, K> implements BuiltInStore {
    private static final Logger LOG = LoggerFactory.getLogger(TypedStore.class);
    private static final Header[] NO_HEADERS = {};

    final S inner;
    final ByteLayer layer;
    final StoreOptions options;
    /** The format of the values that processors see. */
    final ValueFormat format = ValueFormat.of(this);
    /** The format of the values in the byte store. */
    final ValueFormat stored;

    final StoreMetrics meters = new StoreMetrics();
    final StorePosition position = new StorePosition();
    final ExpiryHold hold = new ExpiryHold();

    @Nullable
    StoreContext task;

    private @Nullable StateSerdes<K, Object> serdes;
    private volatile Header[] lastWritten = NO_HEADERS;
    private boolean logsPosition;
    private int partition;

    /** The only thread that should write a global store. Null for other stores, and once another thread has been warned about. */
    private volatile @Nullable Thread globalThread;

    TypedStore(S inner, StoreOptions options) {
        this.inner = inner;
        this.layer = ByteLayer.of(inner);
        this.options = options;
        stored = inner instanceof VersionedBytesStore ? format : format.storedIn(inner);
    }

    /** Answers a query, or returns null if it is not of a built-in kind for this store. */
    abstract @Nullable QueryResult<?> answer(Query<?> query);

    /** The operations that this kind of store times, besides put, commit and restore. */
    abstract List<String> timedOperations();

    @Override
    public void init(StateStoreContext context, StateStore root) {
        task = context instanceof StoreContext full ? full : null;
        partition = context.taskId().partition();
        globalThread = isGlobal() ? Thread.currentThread() : null;
        serdes = serdesIn(context);
        if (task != null) {
            task.opened(this);
            logsPosition = Boolean.parseBoolean(String.valueOf(
                    context.appConfigs().get(StreamsConfig.InternalConfig.IQ_CONSISTENCY_OFFSET_VECTOR_ENABLED)));
            meters.register(
                    task.meters().store(options.metricsScope(), name(), Sensor.RecordingLevel.DEBUG),
                    timedOperations(),
                    inner);
        }
        inner.init(new ByteStoreContext(context, this), root);
    }

    private boolean isGlobal() {
        return partition < 0;
    }

    @SuppressWarnings("unchecked") // The builder's type parameters are those of its serdes.
    private StateSerdes<K, Object> serdesIn(StateStoreContext context) {
        String topic = task == null ? null : task.changelogTopic(name());
        try {
            Serde<?> keys = options.keySerde() == null ? context.keySerde() : options.keySerde();
            Serde<?> values = options.valueSerde() == null ? context.valueSerde() : options.valueSerde();
            return new StateSerdes<>(
                    topic == null ? context.applicationId() + "-" + name() + "-changelog" : topic,
                    (Serde<K>) keys,
                    (Serde<Object>) values);
        } catch (ConfigException e) {
            throw new StreamsException("Cannot open store " + name() + ". " + e.getMessage(), e, context.taskId());
        }
    }

    /** Turns changelog records into entries of the byte store. */
    RecordRestoreCallback restoring(StateRestoreCallback given) {
        RecordRestoreCallback callback = RecordRestoreCallback.of(given);
        return new RecordRestoreCallback() {
            @Override
            public void restore(byte[] key, byte @Nullable [] value, long timestamp, Headers headers) {
                long began = meters.start();
                forgetKeptValues();
                callback.restore(key, stored.encode(value, timestamp, headers), timestamp, headers);
                if (logsPosition) {
                    position.restore(PositionFormat.positionIn(headers));
                }
                if (isGlobal()) {
                    // Its changelog is its input.
                    StorePosition.advance(position.reached, currentRecord());
                    StorePosition.advance(position.published, currentRecord());
                }
                meters.restored(began);
            }

            @Override
            public void together(Runnable restores) {
                // A versioned store reads its own writes, and a position must not run ahead of its data.
                if (inner instanceof VersionedBytesStore || logsPosition) {
                    restores.run();
                } else {
                    layer.restoreTogether(callback, restores);
                }
            }
        };
    }

    StateSerdes<K, Object> serdes() {
        if (serdes == null || !inner.isOpen()) {
            throw new InvalidStateStoreException("Store " + name() + " is closed");
        }
        return serdes;
    }

    /** The headers for serdes: those of the current record. A query has none, and gets a copy of the last write's. */
    Headers headers() {
        RecordContext record = currentRecord();
        return record == null ? new RecordHeaders(lastWritten) : record.headers();
    }

    Bytes rawKey(Object key) {
        return rawKey(key, headers());
    }

    @SuppressWarnings("unchecked") // Queries carry keys of the store's type.
    Bytes rawKey(Object key, Headers headers) {
        Objects.requireNonNull(key, "key cannot be null");
        return Bytes.wrap(serdes().rawKey((K) key, headers));
    }

    @Nullable
    Bytes rawBound(@Nullable Object key) {
        return key == null ? null : rawKey(key);
    }

    K keyFrom(Bytes raw, Headers headers) {
        return serdes().keyFrom(raw.get(), headers);
    }

    byte @Nullable [] serialize(@Nullable Object value, Headers headers) {
        return value == null ? null : serdes().rawValue(value, headers);
    }

    Object deserialize(byte @Nullable [] raw, Headers headers) {
        return serdes().valueFrom(raw, headers);
    }

    @Nullable
    RecordContext currentRecord() {
        return task == null ? null : task.recordContext();
    }

    long currentTimestamp() {
        RecordContext record = currentRecord();
        return record == null ? 0 : record.timestamp();
    }

    /** Notes a write whose serializers got these headers. */
    void written(Headers headers) {
        RecordContext record = currentRecord();
        StorePosition.advance(position.reached, record);
        if (record != null) {
            meters.recordAge(record.timestamp());
        } else if (globalThread != null && !Thread.currentThread().equals(globalThread)) {
            globalThread = null;
            LOG.warn(
                    "A task writes to the global store {}. Other instances never see such writes, and a reload loses them",
                    name());
        }
        Header[] all = headers.toArray();
        if (all.length > 0) {
            lastWritten = all;
        }
    }

    /** Counts and logs a write that the byte store refused because it is older than the retention. */
    void droppedExpired(long time) {
        if (task != null) {
            LOG.warn(
                    "Store {} of task {} dropped a write for time {}, which is past its retention",
                    name(),
                    task.taskId(),
                    time);
            task.meters().dropped.record();
        }
    }

    /** Whether updates wait in a cache before they are logged. */
    boolean cached() {
        return false;
    }

    private Position positionBelowCache() {
        return cached() ? position.published : position.reached;
    }

    void log(byte[] key, byte @Nullable [] value, long timestamp, @Nullable Headers headers) {
        if (task == null || !options.logging()) {
            return;
        }
        Headers sent = headers == null && options.stamp() == StoreOptions.Stamp.RECORD_HEADERS ? headers() : headers;
        task.logChange(
                name(),
                key,
                value,
                options.stamp() == StoreOptions.Stamp.SEND_TIME ? null : Math.max(0, timestamp),
                logsPosition ? PositionFormat.withPosition(sent, positionBelowCache()) : sent);
    }

    @SuppressWarnings("unchecked") // Each kind of query is answered with its own type of result.
    @Override
    public <T> QueryResult<T> query(Query<T> query, PositionBound bound, QueryConfig config) {
        boolean skipsCache = (query instanceof KeyQuery<?, ?> plain && plain.isSkipCache())
                || (query instanceof TimestampedKeyQuery<?, ?> stamped && stamped.isSkipCache())
                || (query instanceof TimestampedKeyWithHeadersQuery<?, ?> whole && whole.isSkipCache());
        boolean committed = config.getIsolationLevel() == IsolationLevel.READ_COMMITTED;
        Position seen = committed && layer.isTransactional()
                ? position.committed()
                : committed || skipsCache ? positionBelowCache() : position.reached;
        Position reached = seen.copy().merge(customPosition());
        QueryResult<T> result = satisfies(reached, bound.position())
                ? (QueryResult<T>)
                        CommittedReads.<@Nullable QueryResult<?>>at(config.getIsolationLevel(), () -> answer(query))
                : QueryResult.notUpToBound(reached, bound, partition);
        if (result == null) {
            result = inner.query(query, bound, config);
        }
        result.setPosition(reached.merge(result.getPosition()));
        if (config.isCollectExecutionInfo()) {
            result.addExecutionInfo("Handled by " + getClass().getName() + " over "
                    + inner.getClass().getName());
        }
        return result;
    }

    /** A custom byte store may keep a position across restarts. */
    private @Nullable Position customPosition() {
        try {
            return layer.isCustom() ? inner.getPosition() : null;
        } catch (UnsupportedOperationException keepsNone) {
            return null;
        }
    }

    private boolean satisfies(Position reached, Position bound) {
        return bound.getTopics().stream()
                .allMatch(topic -> bound.getPartitionPositions(topic).entrySet().stream()
                        .filter(wanted -> isGlobal() || wanted.getKey() == partition)
                        .allMatch(wanted -> reached.getPartitionPositions(topic).getOrDefault(wanted.getKey(), -1L)
                                >= wanted.getValue()));
    }

    @Override
    public Position getPosition() {
        return position.reached.merge(customPosition());
    }

    @Override
    public String name() {
        return inner.name();
    }

    @Override
    public void commit(Map<TopicPartition, Long> changelogOffsets) {
        long start = meters.start();
        inner.commit(changelogOffsets);
        position.save(layer.isTransactional() ? position.committed() : position.reached);
        meters.committed(start);
    }

    @Override
    public boolean hasCustomBytes() {
        return layer.isCustom();
    }

    @Override
    public void beginTransactions() {
        if (layer.canBeTransactional()) {
            position.commit();
            layer.setTransactional(true);
        }
    }

    @Override
    public boolean canBeTransactional() {
        return layer.canBeTransactional();
    }

    @Override
    public void noteLastOffset(long offset) {
        layer.noteLastOffset(offset);
    }

    @Override
    public long lastNotedOffset() {
        return layer.lastNotedOffset();
    }

    @Override
    public void commitTransaction() {
        if (layer.isTransactional()) {
            layer.commitTransaction();
            position.commit();
        }
    }

    @Override
    public void dropUnflushedWrites() {
        layer.dropUnflushedWrites();
    }

    @Override
    public void endTransactions() {
        commitTransaction();
        layer.setTransactional(false);
    }

    @Override
    public long approximateNumUncommittedBytes() {
        return inner.approximateNumUncommittedBytes();
    }

    @SuppressWarnings("deprecation") // Custom stores still use it.
    @Override
    public boolean managesOffsets() {
        return inner.managesOffsets();
    }

    @Override
    public Long committedOffset(TopicPartition changelog) {
        return inner.committedOffset(changelog);
    }

    @SuppressWarnings("deprecation") // Applications still call it.
    @Override
    public void flush() {
        commit(Map.of());
    }

    @Override
    public boolean persistent() {
        return inner.persistent();
    }

    @Override
    public boolean isOpen() {
        return inner.isOpen();
    }

    @Override
    public void close() {
        inner.close();
    }
}
