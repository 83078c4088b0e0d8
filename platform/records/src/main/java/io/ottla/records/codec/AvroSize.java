package io.ottla.records.codec;

import io.ottla.schemas.avro.AvroCheck;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** Counts what Avro's values and defaults take, because lengths and schemas can make them expand (safety rule X1). */
final class AvroSize {

    private AvroSize() {}

    /** Counts one value without the values in it. */
    static void takeOne(Schema type, DecodedSize size) {
        size.take(
                switch (type.getType()) {
                    case RECORD ->
                        DecodedSize.OBJECT
                                + (long) DecodedSize.MEMBER * type.getFields().size();
                    case MAP -> DecodedSize.OBJECT;
                    case ARRAY -> DecodedSize.ARRAY;
                    case STRING, BYTES, FIXED -> DecodedSize.STRING;
                    case UNION -> type.getTypes().size();
                    default -> DecodedSize.SCALAR;
                });
    }

    /** Counts a default. The default of a record takes in those of the fields that it leaves out. */
    static void takeDefault(Schema.Field field, DecodedSize size) {
        takeDefault(field.schema(), field.defaultVal(), size, 0);
    }

    private static void takeDefault(Schema type, @Nullable Object value, DecodedSize size, int depth) {
        AvroCheck.requireShallow(depth);
        size.take(DecodedSize.SCALAR);
        switch (type.getType()) {
            case RECORD -> {
                if (value instanceof Map<?, ?> given) {
                    for (Schema.Field field : type.getFields()) {
                        Object inner = given.containsKey(field.name()) ? given.get(field.name()) : field.defaultVal();
                        takeDefault(field.schema(), inner, size, depth + 1);
                    }
                }
            }
            case UNION -> type.getTypes().forEach(branch -> takeDefault(branch, value, size, depth));
            case ARRAY -> {
                if (value instanceof List<?> items) {
                    items.forEach(item -> takeDefault(type.getElementType(), item, size, depth + 1));
                }
            }
            case MAP -> {
                if (value instanceof Map<?, ?> entries) {
                    entries.forEach((key, entry) -> {
                        size.takeText(String.valueOf(key).length());
                        takeDefault(type.getValueType(), entry, size, depth + 1);
                    });
                }
            }
            case FIXED -> size.take(value instanceof byte[] ? type.getFixedSize() : 0);
            default ->
                size.take(
                        value instanceof byte[] bytes
                                ? bytes.length
                                : value instanceof String text ? text.length() : 0);
        }
    }
}
