package io.ottla.streams.dsl.options;

import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.kstream.Grouped;
import org.jspecify.annotations.Nullable;

/** Reads the options of a grouping. */
public final class GroupedView<K, V> extends Grouped<K, V> {
    /** Copies the options. */
    public GroupedView(Grouped<K, V> options) {
        super(Objects.requireNonNull(options, "grouped cannot be null"));
    }

    /** The serde of keys, or null to inherit one. */
    public @Nullable Serde<K> keySerde() {
        return keySerde;
    }

    /** The serde of values, or null to inherit one. */
    public @Nullable Serde<V> valueSerde() {
        return valueSerde;
    }

    /** The given name, or null to generate one. */
    public @Nullable String name() {
        return name;
    }
}
