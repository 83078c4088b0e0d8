package io.ottla.serdes;

import io.ottla.schemas.Framing;
import io.ottla.schemas.MalformedRecord;
import io.ottla.serdes.registry.RegisteredSchema;
import java.nio.ByteBuffer;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/** Applies the {@link Framing} to the keys, values and headers of Kafka records. */
public final class WireFormat {

    private static final byte[] NOTHING = {};

    private WireFormat() {}

    /**
     * Bytes taken apart.
     *
     * @param schema the schema's name
     * @param bytes holds the data
     * @param begin where the data begins in them; it goes to their end
     */
    @SuppressWarnings("ArrayRecordComponent") // Handed on to a reader, and never compared.
    public record Framed(SchemaName schema, byte[] bytes, int begin) {
        /** How long the data is. */
        public int length() {
            return bytes.length - begin;
        }
    }

    /** The data with its schema's name, where the settings want it. */
    public static byte[] write(
            SerdeSettings settings, RegisteredSchema schema, @Nullable Headers headers, byte[] data) {
        return write(settings, schema, headers, NOTHING, data);
    }

    /**
     * The data with its schema's name, where the settings want it. The format's own bytes, {@code inner}, precede the data.
     *
     * @param headers of the record, if it has any
     */
    public static byte[] write(
            SerdeSettings settings, RegisteredSchema schema, @Nullable Headers headers, byte[] inner, byte[] data) {
        return settings.schemaNamePlace().put(schema, headers, settings.isKey(), inner, data);
    }

    /** Takes bytes apart, wherever they name their schema. */
    public static Framed read(String topic, @Nullable Headers headers, boolean key, byte[] bytes) {
        Header header = headers == null ? null : headers.lastHeader(Framing.header(key));
        byte[] framed = Framing.join(header == null ? null : header.value(), bytes);
        ByteBuffer buffer = ByteBuffer.wrap(framed);
        try {
            return new Framed(
                    Framing.<SchemaName>read(buffer, SchemaName.Id::new, SchemaName.Guid::new),
                    framed,
                    buffer.position());
        } catch (MalformedRecord e) {
            throw malformed(topic, e);
        }
    }

    static SerializationException malformed(String topic, MalformedRecord cause) {
        return new SerializationException("a record of topic " + topic + " " + cause.getMessage());
    }
}
