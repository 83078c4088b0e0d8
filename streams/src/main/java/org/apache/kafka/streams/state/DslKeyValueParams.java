package org.apache.kafka.streams.state;

import java.util.Objects;
import org.apache.kafka.streams.DslStoreFormat;

/** What the DSL needs of a key-value store. */
@SuppressWarnings("InlineMeSuggester") // The deprecations mirror Kafka's API.
public class DslKeyValueParams {
    private final String name;
    private final DslStoreFormat dslStoreFormat;

    public DslKeyValueParams(String name, DslStoreFormat dslStoreFormat) {
        this.name = Objects.requireNonNull(name, "name cannot be null");
        this.dslStoreFormat = dslStoreFormat;
    }

    @Deprecated
    public DslKeyValueParams(String name, boolean timestamped) {
        this(name, timestamped ? DslStoreFormat.TIMESTAMPED : DslStoreFormat.PLAIN);
    }

    public String name() {
        return name;
    }

    public DslStoreFormat dslStoreFormat() {
        return dslStoreFormat;
    }

    @Deprecated
    public boolean isTimestamped() {
        return dslStoreFormat == DslStoreFormat.TIMESTAMPED;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DslKeyValueParams that
                && Objects.equals(name, that.name)
                && Objects.equals(dslStoreFormat, that.dslStoreFormat);
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, dslStoreFormat);
    }

    @Override
    public String toString() {
        return "DslKeyValueParams{name=" + name + ", dslStoreFormat=" + dslStoreFormat + "}";
    }
}
