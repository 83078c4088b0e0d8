package io.ottla.streams.dsl.options;

import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.AutoOffsetReset;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.processor.TimestampExtractor;
import org.jspecify.annotations.Nullable;

/** Reads the options of a source. */
public final class ConsumedView<K, V> extends Consumed<K, V> {
    /** Copies the options. */
    public ConsumedView(Consumed<K, V> options) {
        super(Objects.requireNonNull(options, "consumed cannot be null"));
    }

    /** The serde of keys, or null to inherit one. */
    public @Nullable Serde<K> keySerde() {
        return keySerde;
    }

    /** The serde of values, or null to inherit one. */
    public @Nullable Serde<V> valueSerde() {
        return valueSerde;
    }

    /** The extractor, or null for the configured one. */
    public @Nullable TimestampExtractor timestampExtractor() {
        return timestampExtractor;
    }

    /** The reset policy, or null for the consumer's. */
    public @Nullable AutoOffsetReset resetPolicy() {
        return resetPolicy;
    }

    /** The given name, or null to generate one. */
    public @Nullable String processorName() {
        return processorName;
    }
}
