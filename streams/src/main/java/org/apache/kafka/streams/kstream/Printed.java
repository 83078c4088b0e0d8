package org.apache.kafka.streams.kstream;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.apache.kafka.streams.errors.TopologyException;

/** The options of printing. */
public class Printed<K, V> implements NamedOperation<Printed<K, V>> {
    protected OutputStream outputStream;
    protected String label;
    protected String processorName;
    protected KeyValueMapper<? super K, ? super V, String> mapper = (key, value) -> key + ", " + value;

    private Printed() {}

    protected Printed(Printed<K, V> other) {
        outputStream = other.outputStream;
        label = other.label;
        processorName = other.processorName;
        mapper = other.mapper;
    }

    public static <K, V> Printed<K, V> toFile(String path) {
        if (Objects.requireNonNull(path, "filePath cannot be null").isBlank()) {
            throw new TopologyException("filePath cannot be blank");
        }
        Printed<K, V> result = new Printed<>();
        try {
            result.outputStream = Files.newOutputStream(Path.of(path));
        } catch (IOException e) {
            throw new TopologyException("Cannot write to " + path, e);
        }
        return result;
    }

    public static <K, V> Printed<K, V> toSysOut() {
        Printed<K, V> result = new Printed<>();
        result.outputStream = System.out;
        return result;
    }

    public Printed<K, V> withKeyValueMapper(KeyValueMapper<? super K, ? super V, String> mapper) {
        this.mapper = Objects.requireNonNull(mapper, "mapper cannot be null");
        return this;
    }

    public Printed<K, V> withLabel(String label) {
        this.label = Objects.requireNonNull(label, "label cannot be null");
        return this;
    }

    @Override
    public Printed<K, V> withName(String processorName) {
        this.processorName = Objects.requireNonNull(processorName, "processorName cannot be null");
        return this;
    }
}
