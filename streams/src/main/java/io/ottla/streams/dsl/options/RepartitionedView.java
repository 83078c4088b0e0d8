package io.ottla.streams.dsl.options;

import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.processor.StreamPartitioner;
import org.jspecify.annotations.Nullable;

/** Reads the options of a repartition topic. */
public final class RepartitionedView<K, V> extends Repartitioned<K, V> {
    /** Copies the options. */
    public RepartitionedView(Repartitioned<K, V> options) {
        super(Objects.requireNonNull(options, "repartitioned cannot be null"));
    }

    /** The given name, or null to generate one. */
    public @Nullable String name() {
        return name;
    }

    /** The serde of keys, or null to inherit one. */
    public @Nullable Serde<K> keySerde() {
        return keySerde;
    }

    /** The serde of values, or null to inherit one. */
    public @Nullable Serde<V> valueSerde() {
        return valueSerde;
    }

    /** The count of partitions, or null to derive it. */
    public @Nullable Integer numberOfPartitions() {
        return numberOfPartitions;
    }

    /** The partitioner, or null to hash the key. */
    public @Nullable StreamPartitioner<K, V> partitioner() {
        return partitioner;
    }
}
