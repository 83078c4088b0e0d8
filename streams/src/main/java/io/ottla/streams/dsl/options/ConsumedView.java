package io.ottla.streams.dsl.options;

import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.AutoOffsetReset;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.processor.TimestampExtractor;
import org.jspecify.annotations.Nullable;

/** Reads the options of a source. */
public final class ConsumedView<K, V> extends Consumed<K, V> {
    public ConsumedView(Consumed<K, V> options) {
        super(Objects.requireNonNull(options, "consumed cannot be null"));
    }

    public @Nullable Serde<K> keySerde() {
        return keySerde;
    }

    public @Nullable Serde<V> valueSerde() {
        return valueSerde;
    }

    public @Nullable TimestampExtractor timestampExtractor() {
        return timestampExtractor;
    }

    public @Nullable AutoOffsetReset resetPolicy() {
        return resetPolicy;
    }

    public @Nullable String processorName() {
        return processorName;
    }
}
