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
    public MaterializedView(Materialized<K, V, S> options) {
        super(Objects.requireNonNull(options, "materialized cannot be null"));
    }

    public @Nullable StoreSupplier<S> storeSupplier() {
        return storeSupplier;
    }

    public @Nullable String storeName() {
        return storeName;
    }

    public @Nullable Serde<V> valueSerde() {
        return valueSerde;
    }

    public @Nullable Serde<K> keySerde() {
        return keySerde;
    }

    public boolean loggingEnabled() {
        return loggingEnabled;
    }

    public boolean cachingEnabled() {
        return cachingEnabled;
    }

    public Map<String, String> topicConfig() {
        return topicConfig;
    }

    public @Nullable Duration retention() {
        return retention;
    }

    public @Nullable DslStoreSuppliers dslStoreSuppliers() {
        return dslStoreSuppliers;
    }

    /** Refuses null, and returns null for a call that has no parameter for a store. */
    public static @Nullable Materialized<?, ?, ?> given(Materialized<?, ?, ?> materialized) {
        return isAbsent(Objects.requireNonNull(materialized, "materialized cannot be null")) ? null : materialized;
    }
}
