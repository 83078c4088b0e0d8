package io.ottla.streams.dsl.options;

import java.time.Duration;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.kstream.Joined;
import org.jspecify.annotations.Nullable;

/** Reads the options of a stream-table join. */
public final class JoinedView<K, VLeft, VRight> extends Joined<K, VLeft, VRight> {
    /** Copies the options. */
    public JoinedView(Joined<K, VLeft, VRight> options) {
        super(Objects.requireNonNull(options, "joined cannot be null"));
    }

    /** The serde of keys, or null to inherit one. */
    public @Nullable Serde<K> keys() {
        return keySerde;
    }

    /** The serde of the stream's values, or null to inherit one. */
    public @Nullable Serde<VLeft> leftValueSerde() {
        return leftValueSerde;
    }

    /** The serde of the table's values, or null. */
    public @Nullable Serde<VRight> rightValueSerde() {
        return rightValueSerde;
    }

    /** The given name, or null to generate one. */
    public @Nullable String name() {
        return name;
    }

    /** How long stream records are delayed, or null. */
    public @Nullable Duration grace() {
        return gracePeriod;
    }
}
