package io.ottla.streams.dsl.options;

import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.processor.StreamPartitioner;
import org.jspecify.annotations.Nullable;

/** Reads the options of a repartition topic. */
public final class RepartitionedView<K, V> extends Repartitioned<K, V> {
    public RepartitionedView(Repartitioned<K, V> options) {
        super(Objects.requireNonNull(options, "repartitioned cannot be null"));
    }

    public @Nullable String name() {
        return name;
    }

    public @Nullable Serde<K> keySerde() {
        return keySerde;
    }

    public @Nullable Serde<V> valueSerde() {
        return valueSerde;
    }

    public @Nullable Integer numberOfPartitions() {
        return numberOfPartitions;
    }

    public @Nullable StreamPartitioner<K, V> partitioner() {
        return partitioner;
    }
}
