package io.ottla.streams.dsl.options;

import java.io.OutputStream;
import java.util.Objects;
import org.apache.kafka.streams.kstream.KeyValueMapper;
import org.apache.kafka.streams.kstream.Printed;
import org.jspecify.annotations.Nullable;

/** Reads the options of printing. */
public final class PrintedView<K, V> extends Printed<K, V> {
    public PrintedView(Printed<K, V> options) {
        super(Objects.requireNonNull(options, "printed cannot be null"));
    }

    public OutputStream outputStream() {
        return outputStream;
    }

    public @Nullable String label() {
        return label;
    }

    public @Nullable String processorName() {
        return processorName;
    }

    public KeyValueMapper<? super K, ? super V, String> mapper() {
        return mapper;
    }
}
