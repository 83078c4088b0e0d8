package io.ottla.streams.topology;

import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.internals.WindowedSerializer;
import org.apache.kafka.streams.processor.StreamPartitioner;
import org.jspecify.annotations.Nullable;

/** Sends all windows of a key to one partition, as the DSL's {@code to()} does. */
public final class InnerKeyPartitioner<T> implements StreamPartitioner<Object, Object> {
    private final WindowedSerializer<T> keys;

    private InnerKeyPartitioner(WindowedSerializer<T> keys) {
        this.keys = keys;
    }

    /** Returns null unless the serializer is one of windowed keys. */
    public static @Nullable StreamPartitioner<Object, Object> of(@Nullable Serializer<?> keys) {
        return keys instanceof WindowedSerializer<?> windowed ? new InnerKeyPartitioner<>(windowed) : null;
    }

    @Override
    @SuppressWarnings("unchecked") // The sink's serializer takes the same keys.
    public Optional<Set<Integer>> partitions(String topic, Object key, Object value, int count) {
        return Optional.ofNullable((Windowed<T>) key)
                .map(windowed -> keys.serializeBaseKey(topic, new RecordHeaders(), windowed))
                .map(bytes -> Set.of(Utils.toPositive(Utils.murmur2(bytes)) % count));
    }
}
