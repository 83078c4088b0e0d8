package io.ottla.streams.dsl.options;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.DslStoreSuppliers;
import org.apache.kafka.streams.state.StoreSupplier;
import org.jspecify.annotations.Nullable;

/** Reads the options of a table's store. */
public final class MaterializedView<K, V, S extends StateStore> extends Materialized<K, V, S> {
    /** Copies the options. */
    public MaterializedView(Materialized<K, V, S> options) {
        super(Objects.requireNonNull(options, "materialized cannot be null"));
    }

    /** The application's supplier of the store, or null. */
    public @Nullable StoreSupplier<S> storeSupplier() {
        return storeSupplier;
    }

    /** The given name of the store, or null. */
    public @Nullable String storeName() {
        return storeName;
    }

    /** The serde of values, or null to inherit one. */
    public @Nullable Serde<V> valueSerde() {
        return valueSerde;
    }

    /** The serde of keys, or null to inherit one. */
    public @Nullable Serde<K> keySerde() {
        return keySerde;
    }

    /** Whether there is a changelog. */
    public boolean loggingEnabled() {
        return loggingEnabled;
    }

    /** Whether updates are cached. */
    public boolean cachingEnabled() {
        return cachingEnabled;
    }

    /** The settings of the changelog. */
    public Map<String, String> topicConfig() {
        return topicConfig;
    }

    /** How long windows are kept, or null for the minimum. */
    public @Nullable Duration retention() {
        return retention;
    }

    /** The kind of store, or null for the configured one. */
    public @Nullable DslStoreSuppliers dslStoreSuppliers() {
        return dslStoreSuppliers;
    }

    /** Refuses null, and returns null for a call that has no parameter for a store. */
    public static @Nullable Materialized<?, ?, ?> given(Materialized<?, ?, ?> materialized) {
        return isAbsent(Objects.requireNonNull(materialized, "materialized cannot be null")) ? null : materialized;
    }
}
