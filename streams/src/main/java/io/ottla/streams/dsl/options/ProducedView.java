package io.ottla.streams.dsl.options;

import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.processor.StreamPartitioner;
import org.jspecify.annotations.Nullable;

/** Reads the options of a sink. */
public final class ProducedView<K, V> extends Produced<K, V> {
    /** Copies the options. */
    public ProducedView(Produced<K, V> options) {
        super(Objects.requireNonNull(options, "produced cannot be null"));
    }

    /** The serde of keys, or null to inherit one. */
    public @Nullable Serde<K> keySerde() {
        return keySerde;
    }

    /** The serde of values, or null to inherit one. */
    public @Nullable Serde<V> valueSerde() {
        return valueSerde;
    }

    /** The partitioner, or null to hash the key. */
    public @Nullable StreamPartitioner<? super K, ? super V> partitioner() {
        return partitioner;
    }

    /** The given name, or null to generate one. */
    public @Nullable String processorName() {
        return processorName;
    }
}
