package org.apache.kafka.streams.kstream;

import io.ottla.streams.topology.Durations;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.state.DslKeyValueParams;
import org.apache.kafka.streams.state.DslSessionParams;
import org.apache.kafka.streams.state.DslStoreSuppliers;
import org.apache.kafka.streams.state.DslWindowParams;
import org.apache.kafka.streams.state.KeyValueBytesStoreSupplier;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.SessionBytesStoreSupplier;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.StoreSupplier;
import org.apache.kafka.streams.state.WindowBytesStoreSupplier;
import org.apache.kafka.streams.state.WindowStore;

/** The options of a table's store. */
public class Materialized<K, V, S extends StateStore> {
    private static final Materialized<?, ?, ?> ABSENT = new Materialized<>();

    protected StoreSupplier<S> storeSupplier;
    protected String storeName;
    protected Serde<V> valueSerde;
    protected Serde<K> keySerde;
    protected boolean loggingEnabled = true;
    protected boolean cachingEnabled = true;
    protected Map<String, String> topicConfig = Map.of();
    protected Duration retention;
    protected DslStoreSuppliers dslStoreSuppliers;

    private Materialized() {}

    protected Materialized(Materialized<K, V, S> other) {
        storeSupplier = other.storeSupplier;
        storeName = other.storeName;
        valueSerde = other.valueSerde;
        keySerde = other.keySerde;
        loggingEnabled = other.loggingEnabled;
        cachingEnabled = other.cachingEnabled;
        topicConfig = other.topicConfig;
        retention = other.retention;
        dslStoreSuppliers = other.dslStoreSuppliers;
    }

    /** What the short form of a method passes to the long form. */
    @SuppressWarnings("unchecked") // It is only compared, never read.
    static <K, V, S extends StateStore> Materialized<K, V, S> absent() {
        return (Materialized<K, V, S>) ABSENT;
    }

    /** For the engine only: whether the application left the options out. */
    protected static boolean isAbsent(Materialized<?, ?, ?> options) {
        return options == ABSENT;
    }

    public static <K, V, S extends StateStore> Materialized<K, V, S> as(String storeName) {
        Materialized<K, V, S> result = new Materialized<>();
        Named.validate(storeName);
        result.storeName = storeName;
        return result;
    }

    public static <K, V, S extends StateStore> Materialized<K, V, S> as(DslStoreSuppliers dslStoreSuppliers) {
        Materialized<K, V, S> result = new Materialized<>();
        result.dslStoreSuppliers = Objects.requireNonNull(dslStoreSuppliers, "storeSuppliers cannot be null");
        return result;
    }

    public static <K, V> Materialized<K, V, KeyValueStore<Bytes, byte[]>> as(KeyValueBytesStoreSupplier storeSupplier) {
        Materialized<K, V, KeyValueStore<Bytes, byte[]>> result = new Materialized<>();
        result.storeSupplier = Objects.requireNonNull(storeSupplier, "storeSupplier cannot be null");
        return result;
    }

    public static <K, V> Materialized<K, V, SessionStore<Bytes, byte[]>> as(SessionBytesStoreSupplier storeSupplier) {
        Materialized<K, V, SessionStore<Bytes, byte[]>> result = new Materialized<>();
        result.storeSupplier = Objects.requireNonNull(storeSupplier, "storeSupplier cannot be null");
        return result;
    }

    public static <K, V> Materialized<K, V, WindowStore<Bytes, byte[]>> as(WindowBytesStoreSupplier storeSupplier) {
        Materialized<K, V, WindowStore<Bytes, byte[]>> result = new Materialized<>();
        result.storeSupplier = Objects.requireNonNull(storeSupplier, "storeSupplier cannot be null");
        return result;
    }

    public static <K, V, S extends StateStore> Materialized<K, V, S> with(Serde<K> keySerde, Serde<V> valueSerde) {
        Materialized<K, V, S> result = new Materialized<>();
        result.keySerde = keySerde;
        result.valueSerde = valueSerde;
        return result;
    }

    /** Forwards every update instead of the last one for each key and commit. */
    public Materialized<K, V, S> withCachingDisabled() {
        this.cachingEnabled = false;
        return this;
    }

    public Materialized<K, V, S> withCachingEnabled() {
        this.cachingEnabled = true;
        return this;
    }

    public Materialized<K, V, S> withKeySerde(Serde<K> keySerde) {
        this.keySerde = keySerde;
        return this;
    }

    /** Writes no changelog, so lost state cannot be restored. */
    public Materialized<K, V, S> withLoggingDisabled() {
        this.loggingEnabled = false;
        return this;
    }

    public Materialized<K, V, S> withLoggingEnabled(Map<String, String> topicConfig) {
        this.topicConfig = topicConfig;
        this.loggingEnabled = true;
        return this;
    }

    /** How long windows stay queryable. It must cover their size and grace period. A store supplier overrides it. */
    public Materialized<K, V, S> withRetention(Duration retention) {
        Durations.nonNegative(retention, "retention");
        this.retention = retention;
        return this;
    }

    public Materialized<K, V, S> withStoreType(DslStoreSuppliers dslStoreSuppliers) {
        Objects.requireNonNull(dslStoreSuppliers, "storeSuppliers cannot be null");
        if (storeSupplier != null) {
            throw new IllegalArgumentException(
                    "The store supplier already determines the type and retention of the store");
        }
        this.dslStoreSuppliers = dslStoreSuppliers;
        return this;
    }

    public Materialized<K, V, S> withValueSerde(Serde<V> valueSerde) {
        this.valueSerde = valueSerde;
        return this;
    }

    /** The built-in kinds of store. */
    public enum StoreType implements DslStoreSuppliers {
        ROCKS_DB,
        IN_MEMORY;

        private DslStoreSuppliers suppliers() {
            return this == ROCKS_DB ? BuiltInDslStoreSuppliers.ROCKS_DB : BuiltInDslStoreSuppliers.IN_MEMORY;
        }

        @Override
        public KeyValueBytesStoreSupplier keyValueStore(DslKeyValueParams params) {
            return suppliers().keyValueStore(params);
        }

        @Override
        public WindowBytesStoreSupplier windowStore(DslWindowParams params) {
            return suppliers().windowStore(params);
        }

        @Override
        public SessionBytesStoreSupplier sessionStore(DslSessionParams params) {
            return suppliers().sessionStore(params);
        }
    }
}
