package io.ottla.serdes;

import io.ottla.schemas.MalformedRecord;
import io.ottla.schemas.SchemaLanguage;
import java.io.IOException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/** The base of the deserializers. Null stays null, and every failure but the registry's outage is a {@link SerializationException}. */
public abstract class RegistryDeserializer<T> extends RegistryCodec implements Deserializer<T> {
    /** A deserializer for schemas of this language. */
    protected RegistryDeserializer(SchemaLanguage language) {
        super(language);
    }

    @Override
    public @Nullable T deserialize(String topic, byte @Nullable [] bytes) {
        return deserialize(topic, null, bytes);
    }

    @Override
    @SuppressWarnings("unchecked") // The type parameter is the user's promise about what the topic holds.
    public @Nullable T deserialize(String topic, @Nullable Headers headers, byte @Nullable [] bytes) {
        if (bytes == null) {
            return null;
        }
        WireFormat.Framed framed =
                WireFormat.read(topic, headers, context().settings().isKey(), bytes);
        try {
            context().requireReadable(topic, framed.schema());
            return (T) read(topic, framed);
        } catch (KafkaException e) {
            throw forCaller(e);
        } catch (MalformedRecord e) {
            throw WireFormat.malformed(topic, e);
        } catch (IOException | RuntimeException e) {
            throw new SerializationException(
                    "a record of topic " + topic + " cannot be read with schema " + framed.schema(), e);
        }
    }

    /** Decodes the data behind the schema's identifier. */
    protected abstract Object read(String topic, WireFormat.Framed framed) throws IOException;
}
