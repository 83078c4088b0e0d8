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
    public StreamJoinedView(StreamJoined<K, V1, V2> options) {
        super(Objects.requireNonNull(options, "streamJoined cannot be null"));
    }

    public @Nullable Serde<K> keySerde() {
        return keySerde;
    }

    public @Nullable Serde<V1> valueSerde() {
        return valueSerde;
    }

    public @Nullable Serde<V2> otherValueSerde() {
        return otherValueSerde;
    }

    public @Nullable WindowBytesStoreSupplier thisStoreSupplier() {
        return thisStoreSupplier;
    }

    public @Nullable WindowBytesStoreSupplier otherStoreSupplier() {
        return otherStoreSupplier;
    }

    public @Nullable String name() {
        return name;
    }

    public @Nullable String storeName() {
        return storeName;
    }

    public boolean loggingEnabled() {
        return loggingEnabled;
    }

    public Map<String, String> topicConfig() {
        return topicConfig;
    }

    public @Nullable DslStoreSuppliers dslStoreSuppliers() {
        return dslStoreSuppliers;
    }
}
