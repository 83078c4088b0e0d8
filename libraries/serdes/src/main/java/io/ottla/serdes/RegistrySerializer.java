package io.ottla.serdes;

import io.ottla.schemas.SchemaLanguage;
import java.io.IOException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/** The base of the serializers. Null stays null, and every failure but the registry's outage is a {@link SerializationException}. */
public abstract class RegistrySerializer<T> extends RegistryCodec implements Serializer<T> {
    /** A serializer for schemas of this language. */
    protected RegistrySerializer(SchemaLanguage language) {
        super(language);
    }

    @Override
    public byte @Nullable [] serialize(String topic, @Nullable T value) {
        return serialize(topic, null, value);
    }

    @Override
    public byte @Nullable [] serialize(String topic, @Nullable Headers headers, @Nullable T value) {
        if (value == null) {
            return null;
        }
        try {
            return write(topic, headers, value);
        } catch (KafkaException e) {
            throw forCaller(e);
        } catch (IOException | RuntimeException e) {
            throw new SerializationException(
                    "cannot write a " + value.getClass().getName() + " to topic " + topic + ": " + e.getMessage(), e);
        }
    }

    /** Encodes and frames a value. */
    protected abstract byte[] write(String topic, @Nullable Headers headers, T value) throws IOException;
}
