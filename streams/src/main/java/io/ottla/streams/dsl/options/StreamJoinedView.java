package io.ottla.streams.dsl.options;

import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.kstream.StreamJoined;
import org.apache.kafka.streams.state.DslStoreSuppliers;
import org.apache.kafka.streams.state.WindowBytesStoreSupplier;
import org.jspecify.annotations.Nullable;

/** Reads the options of a stream-stream join. */
public final class StreamJoinedView<K, V1, V2> extends StreamJoined<K, V1, V2> {
    /** Copies the options. */
    public StreamJoinedView(StreamJoined<K, V1, V2> options) {
        super(Objects.requireNonNull(options, "streamJoined cannot be null"));
    }

    /** The serde of keys, or null to inherit one. */
    public @Nullable Serde<K> keySerde() {
        return keySerde;
    }

    /** The serde of values, or null to inherit one. */
    public @Nullable Serde<V1> valueSerde() {
        return valueSerde;
    }

    /** The serde of the other stream's values, or null. */
    public @Nullable Serde<V2> otherValueSerde() {
        return otherValueSerde;
    }

    /** The application's supplier of the first side's store, or null. */
    public @Nullable WindowBytesStoreSupplier thisStoreSupplier() {
        return thisStoreSupplier;
    }

    /** The application's supplier of the second side's store, or null. */
    public @Nullable WindowBytesStoreSupplier otherStoreSupplier() {
        return otherStoreSupplier;
    }

    /** The given name, or null to generate one. */
    public @Nullable String name() {
        return name;
    }

    /** The given name of the store, or null. */
    public @Nullable String storeName() {
        return storeName;
    }

    /** Whether there is a changelog. */
    public boolean loggingEnabled() {
        return loggingEnabled;
    }

    /** The settings of the changelog. */
    public Map<String, String> topicConfig() {
        return topicConfig;
    }

    /** The kind of store, or null for the configured one. */
    public @Nullable DslStoreSuppliers dslStoreSuppliers() {
        return dslStoreSuppliers;
    }
}
