package io.ottla.serdes.avro;

import io.ottla.serdes.SerdeSettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericContainer;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.DatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.reflect.ReflectData;
import org.apache.avro.reflect.ReflectDatumWriter;
import org.apache.avro.specific.SpecificDatumWriter;
import org.apache.avro.specific.SpecificRecord;

/** Encodes objects in Avro's binary format. */
final class AvroWriters {
    /** No logical types and no classes: values pass through a conversion unchanged. */
    private static final GenericData PLAIN = new GenericData().setFastReaderEnabled(false);

    private AvroWriters() {}

    /** Data of the schema {@code bytes} is written without Avro's length prefix. */
    static byte[] encode(Object value, Schema schema, SerdeSettings settings) throws IOException {
        if (schema.getType() == Schema.Type.BYTES && value instanceof byte[] bytes) {
            return bytes;
        }
        if (schema.getType() == Schema.Type.BYTES && value instanceof ByteBuffer buffer) {
            byte[] bytes = new byte[buffer.remaining()];
            buffer.duplicate().get(bytes);
            return bytes;
        }
        return write(writer(value, schema, settings), value instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : value);
    }

    /** Encodes an object for a compatible schema whose fields may differ from its own. */
    static byte[] encodeByName(Object value, Schema own, Schema target, SerdeSettings settings) throws IOException {
        try {
            return convert(encode(value, own, settings), own, target);
        } catch (NullPointerException nullField) {
            if (value instanceof GenericContainer) {
                throw nullField;
            }
            // Avro throws this for a null field. A reflected schema forbids null, but the target may allow it.
            Schema nullable = ReflectData.AllowNull.get().getSchema(value.getClass());
            return convert(encode(value, nullable, settings), nullable, target);
        }
    }

    /** Re-encodes data for a compatible schema. Avro's writers match fields by position; its readers match them by name. */
    private static byte[] convert(byte[] data, Schema from, Schema to) throws IOException {
        Object value = new GenericDatumReader<>(from, to, PLAIN)
                .read(null, DecoderFactory.get().binaryDecoder(data, null));
        return write(new GenericDatumWriter<>(to, PLAIN), value);
    }

    /** Re-encodes data for a schema with the same fields, through {@code java.time} and {@code BigDecimal} values. */
    static byte[] convertLogicalTypes(byte[] data, Schema from, Schema to) throws IOException {
        Object value = new GenericDatumReader<>(from, from, LogicalTypes.data())
                .read(null, DecoderFactory.get().binaryDecoder(data, null));
        return write(new GenericDatumWriter<>(to, LogicalTypes.data()), value);
    }

    private static byte[] write(DatumWriter<Object> writer, Object value) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        BinaryEncoder encoder = EncoderFactory.get().directBinaryEncoder(out, null);
        writer.write(value, encoder);
        encoder.flush();
        return out.toByteArray();
    }

    private static DatumWriter<Object> writer(Object value, Schema schema, SerdeSettings settings) {
        if (value instanceof SpecificRecord) {
            return new SpecificDatumWriter<>(schema);
        }
        if (settings.getBoolean(SerdeSettings.AVRO_REFLECTION)) {
            return new ReflectDatumWriter<>(schema, AvroSchemas.reflectData(settings));
        }
        return new GenericDatumWriter<>(
                schema,
                settings.getBoolean(SerdeSettings.AVRO_LOGICAL_TYPES) ? LogicalTypes.data() : GenericData.get());
    }
}
