package io.ottla.http.rest.schema;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.avro.Schema;

/** Names the field for which Avro's JSON decoder has refused data. That decoder names only the token that it expected. */
final class AvroMisfit {
    private static final int MAX_DEPTH = 64;
    private static final int MAX_KEY_CHARS = 64;

    private AvroMisfit() {}

    /** The first part of the data that does not fit; empty if none is found. */
    static Optional<String> find(Schema schema, JsonNode data) {
        return find(schema, data, "", 0);
    }

    private static Optional<String> find(Schema schema, JsonNode data, String path, int depth) {
        if (depth > MAX_DEPTH) {
            return Optional.empty();
        }
        if (!hasShape(schema, data)) {
            return Optional.of(name(path) + " must be " + expected(schema));
        }
        return switch (schema.getType()) {
            case RECORD -> inRecord(schema, data, path, depth + 1);
            case ARRAY -> inArray(schema.getElementType(), data, path, depth + 1);
            case MAP -> inMap(schema.getValueType(), data, path, depth + 1);
            case UNION ->
                data.isNull()
                        ? Optional.empty()
                        : branch(schema, data)
                                .flatMap(type -> find(type, data.elements().next(), path, depth + 1));
            default -> Optional.empty();
        };
    }

    private static Optional<String> inRecord(Schema schema, JsonNode data, String path, int depth) {
        for (Schema.Field field : schema.getFields()) {
            String place = path.isEmpty() ? field.name() : path + "." + field.name();
            JsonNode value = data.get(field.name());
            Optional<String> found = value == null
                    ? Optional.of(name(place) + " is missing"
                            + (field.hasDefaultValue()
                                    ? "; Avro's JSON encoding also needs fields that have a default"
                                    : ""))
                    : find(field.schema(), value, place, depth);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private static Optional<String> inArray(Schema type, JsonNode data, String path, int depth) {
        Optional<String> found = Optional.empty();
        for (int at = 0; at < data.size() && found.isEmpty(); at++) {
            found = find(type, data.get(at), path + "[" + at + "]", depth);
        }
        return found;
    }

    private static Optional<String> inMap(Schema type, JsonNode data, String path, int depth) {
        for (Map.Entry<String, JsonNode> entry : data.properties()) {
            String key = entry.getKey().substring(0, Math.min(entry.getKey().length(), MAX_KEY_CHARS));
            Optional<String> found = find(type, entry.getValue(), path + "[" + key + "]", depth);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private static boolean hasShape(Schema schema, JsonNode data) {
        return switch (schema.getType()) {
            case RECORD, MAP -> data.isObject();
            case ARRAY -> data.isArray();
            case UNION ->
                data.isNull() ? schema.isNullable() : branch(schema, data).isPresent();
            case ENUM -> data.isTextual() && schema.hasEnumSymbol(data.textValue());
            case STRING, BYTES, FIXED -> data.isTextual();
            case INT -> data.canConvertToInt();
            case LONG -> data.canConvertToLong();
            case FLOAT, DOUBLE -> data.isNumber() || data.asText().matches("NaN|-?(Infinity|INF)");
            case BOOLEAN -> data.isBoolean();
            case NULL -> data.isNull();
        };
    }

    private static Optional<Schema> branch(Schema union, JsonNode data) {
        return Optional.ofNullable(
                        data.isObject() && data.size() == 1
                                ? union.getIndexNamed(data.fieldNames().next())
                                : null)
                .map(union.getTypes()::get);
    }

    private static String expected(Schema schema) {
        return switch (schema.getType()) {
            case UNION -> {
                List<String> forms = schema.getTypes().stream()
                        .map(type -> type.isNullable() ? "null" : "{\"" + type.getFullName() + "\": ...}")
                        .toList();
                yield "written as " + String.join(" or ", forms);
            }
            case ENUM -> "a symbol of the enum " + schema.getFullName();
            default -> "of type " + schema.getType().getName();
        };
    }

    private static String name(String path) {
        return path.isEmpty() ? "the data" : "the field '" + path + "'";
    }
}
