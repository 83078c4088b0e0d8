package io.ottla.streams.dsl.options;

import java.io.OutputStream;
import java.util.Objects;
import org.apache.kafka.streams.kstream.KeyValueMapper;
import org.apache.kafka.streams.kstream.Printed;
import org.jspecify.annotations.Nullable;

/** Reads the options of printing. */
public final class PrintedView<K, V> extends Printed<K, V> {
    /** Copies the options. */
    public PrintedView(Printed<K, V> options) {
        super(Objects.requireNonNull(options, "printed cannot be null"));
    }

    /** Where the lines go. */
    public OutputStream outputStream() {
        return outputStream;
    }

    /** The label of each line, or null for the name of the parent. */
    public @Nullable String label() {
        return label;
    }

    /** The given name, or null to generate one. */
    public @Nullable String processorName() {
        return processorName;
    }

    /** What turns a record into text. */
    public KeyValueMapper<? super K, ? super V, String> mapper() {
        return mapper;
    }
}
