package io.ottla.serdes.json;

import io.ottla.serdes.RegistrySerde;

/**
 * {@link JsonSchemaSerializer} and {@link JsonSchemaDeserializer} as one, for Kafka Streams.
 *
 * @param <T> what is written and read
 */
public final class JsonSchemaSerde<T> extends RegistrySerde<T> {
    /** Kafka clients call this constructor and then {@code configure}. */
    public JsonSchemaSerde() {
        super(new JsonSchemaSerializer<>(), new JsonSchemaDeserializer<>());
    }
}
