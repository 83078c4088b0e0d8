package io.ottla.streams.operator;

import java.util.function.Supplier;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/** A serde bound to a topic. Null stays null. */
record Codec(Serializer<Object> serializer, Deserializer<Object> deserializer, String topic) {
    @SuppressWarnings("unchecked") // The topology is untyped once it is built.
    static Codec of(@Nullable Serde<?> given, Supplier<Serde<?>> fallback, String topic) {
        Serde<Object> serde = (Serde<Object>) (given == null ? fallback.get() : given);
        return new Codec(serde.serializer(), serde.deserializer(), topic);
    }

    byte @Nullable [] write(Headers headers, @Nullable Object value) {
        return value == null ? null : serializer.serialize(topic, headers, value);
    }

    @Nullable
    Object read(Headers headers, byte @Nullable [] bytes) {
        return bytes == null ? null : deserializer.deserialize(topic, headers, bytes);
    }
}
