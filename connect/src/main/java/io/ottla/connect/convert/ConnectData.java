package io.ottla.connect.convert;

import static java.util.Objects.requireNonNullElse;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;

/** The parts of Connect's data model that all registry formats treat alike. */
public final class ConnectData {
    /** The parameter that holds a decimal's precision. */
    public static final String PRECISION = "connect.decimal.precision";

    /** The name that all unions of JSON Schema share. */
    public static final String JSON_UNION = "io.confluent.connect.json.OneOf";

    private ConnectData() {}

    /** A key under which a struct equals the builder that its recursive fields refer to. Named structs are compared one level deep. */
    public static List<Object> identity(Schema struct) {
        if (struct.name() == null || struct.name().equals(JSON_UNION)) {
            return List.copyOf(struct.fields());
        }
        return List.of(
                struct.name(),
                struct.fields().stream()
                        .map(field -> List.of(
                                field.name(),
                                field.schema().type(),
                                field.schema().isOptional(),
                                name(field.schema()),
                                parameters(field.schema())))
                        .toList());
    }

    /** An enum's symbols with their values, from the parameters named {@code MARKER.SYMBOL}. */
    public static Map<String, String> symbols(Schema schema, String marker) {
        Map<String, String> symbols = new LinkedHashMap<>();
        parameters(schema).forEach((key, value) -> {
            if (key.startsWith(marker + ".")) {
                symbols.put(key.substring(marker.length() + 1), value);
            }
        });
        return symbols;
    }
    /** Throws unless the struct has the schema's fields in their order. Values are taken by position. */
    @SuppressWarnings("ReferenceEquality") // It is nearly always the same object.
    public static void requireFields(Schema schema, Struct struct) {
        if (struct.schema() != schema && !fieldTypes(struct.schema()).equals(fieldTypes(schema))) {
            throw new DataException("the schema has the fields " + fieldTypes(schema) + ", but its struct has "
                    + fieldTypes(struct.schema())
                    + "; the connector or a transform must build the struct from that schema");
        }
    }

    private static List<String> fieldTypes(Schema schema) {
        return schema.type() == Schema.Type.STRUCT
                ? schema.fields().stream()
                        .map(field -> field.name() + " " + field.schema().type().getName())
                        .toList()
                : List.of();
    }

    /** Whether a schema of this type can have the name. That of a logical type fits only one. */
    public static boolean mayName(Schema.Type type, @Nullable String name) {
        return switch (requireNonNullElse(name, "")) {
            case Decimal.LOGICAL_NAME -> type == Schema.Type.BYTES;
            case Date.LOGICAL_NAME, Time.LOGICAL_NAME -> type == Schema.Type.INT32;
            case Timestamp.LOGICAL_NAME -> type == Schema.Type.INT64;
            default -> true;
        };
    }

    /** The schema's name; empty if it has none. */
    public static String name(Schema schema) {
        return requireNonNullElse(schema.name(), "");
    }
    /** The schema's parameters; empty if it has none. */
    public static Map<String, String> parameters(Schema schema) {
        return requireNonNullElse(schema.parameters(), Map.of());
    }
    /** A decimal as bytes, a date or time as a number, and a buffer as an array. */
    public static Object physical(Schema schema, Object value) {
        return switch (name(schema)) {
            case Decimal.LOGICAL_NAME -> Decimal.fromLogical(schema, (BigDecimal) value);
            case Date.LOGICAL_NAME -> Date.fromLogical(schema, (java.util.Date) value);
            case Time.LOGICAL_NAME -> Time.fromLogical(schema, (java.util.Date) value);
            case Timestamp.LOGICAL_NAME -> Timestamp.fromLogical(schema, (java.util.Date) value);
            default -> value instanceof ByteBuffer buffer ? Utils.toArray(buffer) : value;
        };
    }
    /** A primitive value as the Java type that the schema requires. */
    public static Object logical(Schema schema, Object value) {
        return switch (name(schema)) {
            case Decimal.LOGICAL_NAME -> Decimal.toLogical(schema, (byte[]) value);
            case Date.LOGICAL_NAME -> Date.toLogical(schema, ((Number) value).intValue());
            case Time.LOGICAL_NAME -> Time.toLogical(schema, ((Number) value).intValue());
            case Timestamp.LOGICAL_NAME -> Timestamp.toLogical(schema, ((Number) value).longValue());
            default ->
                switch (schema.type()) {
                    case INT8 -> (byte) within((Number) value, Byte.MIN_VALUE, Byte.MAX_VALUE);
                    case INT16 -> (short) within((Number) value, Short.MIN_VALUE, Short.MAX_VALUE);
                    case INT32 -> ((Number) value).intValue();
                    case INT64 -> ((Number) value).longValue();
                    case FLOAT32 -> ((Number) value).floatValue();
                    case FLOAT64 -> ((Number) value).doubleValue();
                    case STRING -> value.toString();
                    default -> value;
                };
        };
    }

    private static int within(Number number, int min, int max) {
        if (number.longValue() < min || number.longValue() > max) {
            throw new DataException("a number lies outside its type, which is from " + min + " to " + max);
        }
        return number.intValue();
    }

    /** Whether a map can be written as an object, not as a list of entries. */
    public static boolean hasStringKeys(Schema map) {
        return map.keySchema().type() == Schema.Type.STRING && !map.keySchema().isOptional();
    }
    /** Writes a schema's version and parameters as {@code connect.*} properties, without the parameters that begin with {@code omitted}. */
    public static void annotate(Schema schema, String omitted, BiConsumer<String, Object> properties) {
        if (schema.version() != null) {
            properties.accept("connect.version", schema.version());
        }
        Map<String, String> parameters = new LinkedHashMap<>(parameters(schema));
        parameters.keySet().removeIf(key -> key.startsWith(omitted));
        if (!parameters.isEmpty()) {
            properties.accept("connect.parameters", parameters);
        }
    }
    /** The field of a union struct that is set. */
    public static Optional<Field> branch(Struct union) {
        return union.schema().fields().stream()
                .filter(field -> union.getWithoutDefault(field.name()) != null)
                .findFirst();
    }
}
