package io.ottla.streams.dsl.options;

import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.streams.kstream.Branched;
import org.apache.kafka.streams.kstream.KStream;
import org.jspecify.annotations.Nullable;

/** Reads the options of a branch. */
public final class BranchedView<K, V> extends Branched<K, V> {
    /** Copies the options. */
    public BranchedView(Branched<K, V> options) {
        super(Objects.requireNonNull(options, "branched cannot be null"));
    }

    /** The given name, or null to generate one. */
    public @Nullable String name() {
        return name;
    }

    /** What makes the result of the branch, or null. */
    public @Nullable Function<? super KStream<K, V>, ? extends KStream<K, V>> chainFunction() {
        return chainFunction;
    }

    /** What takes the branch in place of the result map, or null. */
    public @Nullable Consumer<? super KStream<K, V>> chainConsumer() {
        return chainConsumer;
    }
}
