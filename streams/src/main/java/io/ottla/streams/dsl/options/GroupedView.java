package io.ottla.streams.dsl.options;

import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.kstream.Grouped;
import org.jspecify.annotations.Nullable;

/** Reads the options of a grouping. */
public final class GroupedView<K, V> extends Grouped<K, V> {
    public GroupedView(Grouped<K, V> options) {
        super(Objects.requireNonNull(options, "grouped cannot be null"));
    }

    public @Nullable Serde<K> keySerde() {
        return keySerde;
    }

    public @Nullable Serde<V> valueSerde() {
        return valueSerde;
    }

    public @Nullable String name() {
        return name;
    }
}
