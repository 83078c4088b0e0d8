package io.ottla.serdes.protobuf;

import com.google.protobuf.Message;
import io.ottla.serdes.RegistrySerde;

/**
 * {@link ProtobufSerializer} and {@link ProtobufDeserializer} as one, for Kafka Streams.
 *
 * @param <T> what is written and read
 */
public final class ProtobufSerde<T extends Message> extends RegistrySerde<T> {
    /** Kafka clients call this constructor and then {@code configure}. */
    public ProtobufSerde() {
        super(new ProtobufSerializer<>(), new ProtobufDeserializer<>());
    }
}
