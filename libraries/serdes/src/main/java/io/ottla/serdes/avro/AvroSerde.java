package io.ottla.serdes.avro;

import io.ottla.serdes.RegistrySerde;

/**
 * {@link AvroSerializer} and {@link AvroDeserializer} as one, for Kafka Streams.
 *
 * @param <T> what is written and read
 */
public final class AvroSerde<T> extends RegistrySerde<T> {
    /** Kafka clients call this constructor and then {@code configure}. */
    public AvroSerde() {
        super(new AvroSerializer<>(), new AvroDeserializer<>());
    }
}
