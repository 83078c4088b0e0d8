package io.ottla.serdes.avro;

import io.ottla.serdes.SerdeSettings;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.DatumReader;
import org.apache.avro.reflect.ReflectDatumReader;
import org.apache.avro.specific.SpecificData;
import org.apache.avro.specific.SpecificDatumReader;
import org.apache.kafka.common.errors.SerializationException;

/** Creates the datum reader that the settings ask for. */
final class AvroReaders {
    private AvroReaders() {}

    static DatumReader<Object> of(Schema writer, SerdeSettings settings) {
        if (settings.getBoolean(SerdeSettings.AVRO_SPECIFIC) && writer.getType() == Schema.Type.RECORD) {
            return new SpecificDatumReader<>(writer, classSchema(writer, SpecificData.get()));
        }
        if (settings.getBoolean(SerdeSettings.AVRO_SPECIFIC) && hasClasses(writer)) {
            return new SpecificDatumReader<>(writer, withClassSchemas(writer));
        }
        if (settings.getBoolean(SerdeSettings.AVRO_REFLECTION) && writer.getType() == Schema.Type.RECORD) {
            return new ReflectDatumReader<>(writer, classSchema(writer, AvroSchemas.reflectData(settings)));
        }
        return new GenericDatumReader<>(
                writer,
                writer,
                settings.getBoolean(SerdeSettings.AVRO_LOGICAL_TYPES) ? LogicalTypes.data() : GenericData.get());
    }

    /** Whether a union, an array or a map holds a record that has a generated class. */
    private static boolean hasClasses(Schema type) {
        return switch (type.getType()) {
            case UNION -> type.getTypes().stream().anyMatch(AvroReaders::hasClasses);
            case ARRAY -> hasClasses(type.getElementType());
            case MAP -> hasClasses(type.getValueType());
            case RECORD -> SpecificData.get().getClass(type) != null;
            default -> false;
        };
    }

    /** A record without a class stays generic, so that a new type of event stops no reader. */
    private static Schema withClassSchemas(Schema type) {
        return switch (type.getType()) {
            case UNION ->
                Schema.createUnion(type.getTypes().stream()
                        .map(AvroReaders::withClassSchemas)
                        .toList());
            case ARRAY -> Schema.createArray(withClassSchemas(type.getElementType()));
            case MAP -> Schema.createMap(withClassSchemas(type.getValueType()));
            default -> hasClasses(type) ? classSchema(type, SpecificData.get()) : type;
        };
    }

    private static Schema classSchema(Schema writer, SpecificData data) {
        Class<?> type = data.getClass(writer);
        if (type == null) {
            throw new SerializationException(
                    "there is no class " + writer.getFullName()
                            + " to read records of that schema into; without specific.avro.reader they are read as generic records");
        }
        return data.getSchema(type);
    }
}
