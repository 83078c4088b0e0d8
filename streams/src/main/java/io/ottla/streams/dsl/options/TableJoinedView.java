package io.ottla.streams.dsl.options;

import java.util.Objects;
import org.apache.kafka.streams.kstream.TableJoined;
import org.apache.kafka.streams.processor.StreamPartitioner;
import org.jspecify.annotations.Nullable;

/** Reads the options of a foreign-key join. */
public final class TableJoinedView<K, KO> extends TableJoined<K, KO> {
    /** Copies the options. */
    public TableJoinedView(TableJoined<K, KO> options) {
        super(Objects.requireNonNull(options, "tableJoined cannot be null"));
    }

    /** The partitioner, or null to hash the key. */
    public @Nullable StreamPartitioner<K, Void> partitioner() {
        return partitioner;
    }

    /** The partitioner of the other table, or null to hash the key. */
    public @Nullable StreamPartitioner<KO, Void> otherPartitioner() {
        return otherPartitioner;
    }

    /** The given name, or null to generate one. */
    public @Nullable String name() {
        return name;
    }
}
