package io.ottla.streams.topology;

import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.streams.kstream.internals.WindowedSerializer;
import org.apache.kafka.streams.processor.StreamPartitioner;
import org.apache.kafka.streams.processor.TopicNameExtractor;
import org.jspecify.annotations.Nullable;

/** A sink with either a topic or an extractor. Null options stand for the defaults. */
public record SinkSpec(
        String name,
        @Nullable String topic,
        @Nullable TopicNameExtractor<?, ?> extractor,
        @Nullable Serializer<?> keys,
        @Nullable Serializer<?> values,
        @Nullable StreamPartitioner<?, ?> partitioner)
        implements NodeSpec {
    /** Whether it writes windowed keys without a partitioner, so that the application's placement applies. */
    public boolean followsPlacement() {
        return partitioner == null && keys instanceof WindowedSerializer;
    }
}
