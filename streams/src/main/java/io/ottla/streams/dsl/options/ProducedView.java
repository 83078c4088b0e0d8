package io.ottla.streams.dsl.options;

import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.processor.StreamPartitioner;
import org.jspecify.annotations.Nullable;

/** Reads the options of a sink. */
public final class ProducedView<K, V> extends Produced<K, V> {
    public ProducedView(Produced<K, V> options) {
        super(Objects.requireNonNull(options, "produced cannot be null"));
    }

    public @Nullable Serde<K> keySerde() {
        return keySerde;
    }

    public @Nullable Serde<V> valueSerde() {
        return valueSerde;
    }

    public @Nullable StreamPartitioner<? super K, ? super V> partitioner() {
        return partitioner;
    }

    public @Nullable String processorName() {
        return processorName;
    }
}
