package io.ottla.streams.topology;

import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.streams.AutoOffsetReset;
import org.apache.kafka.streams.processor.TimestampExtractor;
import org.jspecify.annotations.Nullable;

/** A source. Null options stand for the configured defaults. */
public record SourceSpec(
        String name,
        List<String> topics,
        @Nullable Pattern pattern,
        @Nullable Deserializer<?> keys,
        @Nullable Deserializer<?> values,
        @Nullable TimestampExtractor extractor,
        @Nullable AutoOffsetReset reset)
        implements NodeSpec {
    /** Whether the source names this topic or its pattern matches it. */
    public boolean reads(String topic) {
        return pattern == null ? topics.contains(topic) : pattern.matcher(topic).matches();
    }
}
