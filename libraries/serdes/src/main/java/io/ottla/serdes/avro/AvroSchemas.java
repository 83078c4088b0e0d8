package io.ottla.serdes.avro;

import io.ottla.serdes.SerdeSettings;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericContainer;
import org.apache.avro.reflect.ReflectData;
import org.apache.kafka.common.errors.SerializationException;

/** Derives the Avro schema of an object. */
final class AvroSchemas {
    private static final Map<Class<?>, Schema> PRIMITIVES = Map.of(
            Boolean.class, Schema.create(Schema.Type.BOOLEAN),
            Integer.class, Schema.create(Schema.Type.INT),
            Long.class, Schema.create(Schema.Type.LONG),
            Float.class, Schema.create(Schema.Type.FLOAT),
            Double.class, Schema.create(Schema.Type.DOUBLE));
    private static final Schema STRING = Schema.create(Schema.Type.STRING);
    private static final Schema BYTES = Schema.create(Schema.Type.BYTES);

    private AvroSchemas() {}

    /** The schema an object is written with. */
    static Schema of(Object value, SerdeSettings settings) {
        if (value instanceof GenericContainer container) {
            return container.getSchema();
        } else if (value instanceof CharSequence) {
            return STRING;
        } else if (value instanceof byte[] || value instanceof ByteBuffer) {
            return BYTES;
        }
        Optional<Schema> primitive = Optional.ofNullable(PRIMITIVES.get(value.getClass()));
        if (primitive.isEmpty() && settings.getBoolean(SerdeSettings.AVRO_REFLECTION)) {
            return reflectData(settings).getSchema(value.getClass());
        }
        return primitive.orElseThrow(
                () -> new SerializationException("a " + value.getClass().getName()
                        + " is nothing that Avro can write: records, strings, bytes, numbers and booleans are,"
                        + " and with schema.reflection=true any class"));
    }

    /** The reflection model that the settings ask for. */
    static ReflectData reflectData(SerdeSettings settings) {
        return settings.getBoolean(SerdeSettings.AVRO_ALLOW_NULL) ? ReflectData.AllowNull.get() : ReflectData.get();
    }

    /** The text to register, without the properties that only Java code wants if so asked. */
    static String text(Schema schema, boolean removeJavaProperties) {
        return removeJavaProperties ? JavaProperties.remove(schema.toString()) : schema.toString();
    }
}
