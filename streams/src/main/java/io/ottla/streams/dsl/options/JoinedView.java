package io.ottla.streams.dsl.options;

import java.time.Duration;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.kstream.Joined;
import org.jspecify.annotations.Nullable;

/** Reads the options of a stream-table join. */
public final class JoinedView<K, VLeft, VRight> extends Joined<K, VLeft, VRight> {
    public JoinedView(Joined<K, VLeft, VRight> options) {
        super(Objects.requireNonNull(options, "joined cannot be null"));
    }

    public @Nullable Serde<K> keySerde() {
        return keySerde;
    }

    public @Nullable Serde<VLeft> leftValueSerde() {
        return leftValueSerde;
    }

    public @Nullable Serde<VRight> rightValueSerde() {
        return rightValueSerde;
    }

    public @Nullable String name() {
        return name;
    }

    public @Nullable Duration gracePeriod() {
        return gracePeriod;
    }
}
