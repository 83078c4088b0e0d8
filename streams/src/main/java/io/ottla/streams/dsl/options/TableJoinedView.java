package io.ottla.streams.dsl.options;

import java.util.Objects;
import org.apache.kafka.streams.kstream.TableJoined;
import org.apache.kafka.streams.processor.StreamPartitioner;
import org.jspecify.annotations.Nullable;

/** Reads the options of a foreign-key join. */
public final class TableJoinedView<K, KO> extends TableJoined<K, KO> {
    public TableJoinedView(TableJoined<K, KO> options) {
        super(Objects.requireNonNull(options, "tableJoined cannot be null"));
    }

    public @Nullable StreamPartitioner<K, Void> partitioner() {
        return partitioner;
    }

    public @Nullable StreamPartitioner<KO, Void> otherPartitioner() {
        return otherPartitioner;
    }

    public @Nullable String name() {
        return name;
    }
}
