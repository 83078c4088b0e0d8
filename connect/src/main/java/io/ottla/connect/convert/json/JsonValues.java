package io.ottla.connect.convert.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.connect.convert.ConnectData;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;

/**
 * Translates JSON values to Connect.
 *
 * @param constants the one value that a schema allows, by the schema's identity
 * @param undeclared is told the name of each property for which the struct has no field
 */
record JsonValues(Map<Schema, JsonNode> constants, Consumer<String> undeclared) {
    /** More than any struct has fields. */
    private static final long EXACT = 1L << 32;

    @Nullable
    Object value(Schema schema, JsonNode node) {
        if (node.isNull() || node.isMissingNode()) {
            return schema.isOptional() ? null : schema.defaultValue();
        }
        if (JsonSchemaConverter.UNION.equals(schema.name())) {
            Field best = Collections.max(
                    schema.fields(), Comparator.comparingLong((Field field) -> rank(field.schema(), node)));
            return new Struct(schema).put(best, value(best.schema(), node));
        }
        if (JsonSchemaConverter.ANY.equals(schema.name())) {
            return node.isTextual() ? node.textValue() : node.toString();
        }
        if (fit(schema, node) == 0) {
            throw new DataException("a JSON " + node.getNodeType() + " does not fit the type " + schema.type());
        }
        return switch (schema.type()) {
            case BOOLEAN -> node.booleanValue();
            case STRING -> node.textValue();
            case BYTES ->
                node.isNumber()
                        ? node.decimalValue()
                                .setScale(Integer.parseInt(schema.parameters().getOrDefault("scale", "0")))
                        : ConnectData.logical(schema, Base64.getDecoder().decode(node.asText()));
            case ARRAY ->
                node.valueStream()
                        .map(item -> value(schema.valueSchema(), item))
                        .toList();
            case MAP -> {
                Map<Object, Object> map = new LinkedHashMap<>();
                if (node.isObject()) {
                    node.properties()
                            .forEach(entry -> map.put(entry.getKey(), value(schema.valueSchema(), entry.getValue())));
                } else {
                    node.forEach(entry -> map.put(
                            value(schema.keySchema(), entry.path("key")),
                            value(schema.valueSchema(), entry.path("value"))));
                }
                yield map;
            }
            case STRUCT -> {
                Struct struct = new Struct(schema);
                schema.fields().forEach(field -> struct.put(field, value(field.schema(), node.path(field.name()))));
                node.propertyStream()
                        .filter(property -> schema.field(property.getKey()) == null)
                        .forEach(property -> undeclared.accept(property.getKey()));
                yield struct;
            }
            default -> ConnectData.logical(schema, node.numberValue());
        };
    }

    /** A branch whose constants and types all hold comes before the others, and among those one that leaves no property out. */
    private long rank(Schema branch, JsonNode node) {
        if (JsonSchemaConverter.ANY.equals(branch.name()) || !holds(branch, node)) {
            return fit(branch, node);
        }
        return fit(branch, node) + (keepsProperties(branch, node) ? 2 * EXACT : EXACT);
    }

    private boolean keepsProperties(Schema schema, JsonNode node) {
        if (JsonSchemaConverter.UNION.equals(schema.name())) {
            return schema.fields().stream()
                    .anyMatch(branch -> holds(branch.schema(), node) && keepsProperties(branch.schema(), node));
        }
        return schema.type() != Schema.Type.STRUCT
                || node.propertyStream().allMatch(property -> schema.field(property.getKey()) != null);
    }

    private boolean holds(Schema schema, JsonNode node) {
        if (node.isNull() || node.isMissingNode()) {
            return schema.isOptional() || schema.defaultValue() != null;
        }
        if (JsonSchemaConverter.UNION.equals(schema.name())) {
            return schema.fields().stream().anyMatch(branch -> holds(branch.schema(), node));
        }
        Set<String> symbols =
                ConnectData.symbols(schema, JsonSchemaConverter.ENUM).keySet();
        return fit(schema, node) > 0
                && constants.getOrDefault(schema, node).equals(node)
                && (symbols.isEmpty() || symbols.contains(node.asText()))
                && holdsInside(schema, node);
    }

    private boolean holdsInside(Schema schema, JsonNode node) {
        if (schema.type() == Schema.Type.STRUCT) {
            return schema.fields().stream().allMatch(field -> holds(field.schema(), node.path(field.name())));
        }
        boolean hasItems = schema.type() == Schema.Type.ARRAY || (schema.type() == Schema.Type.MAP && node.isObject());
        return !hasItems || node.valueStream().allMatch(item -> holds(schema.valueSchema(), item));
    }

    /** 0 if the value cannot have this schema. A type fits better than any value, and a struct the better the more of its fields the value has. */
    private static long fit(Schema schema, JsonNode node) {
        if (JsonSchemaConverter.ANY.equals(schema.name())) {
            return 1;
        }
        if (JsonSchemaConverter.UNION.equals(schema.name())) {
            return schema.fields().stream()
                    .mapToLong(branch -> fit(branch.schema(), node))
                    .max()
                    .orElse(0);
        }
        boolean fits = switch (schema.type()) {
            case BOOLEAN -> node.isBoolean();
            case STRING -> node.isTextual();
            case BYTES -> node.isTextual() || (node.isNumber() && Decimal.LOGICAL_NAME.equals(schema.name()));
            case FLOAT32, FLOAT64 -> node.isNumber();
            case INT64 -> node.canConvertToExactIntegral() && node.canConvertToLong();
            case INT32 -> node.isInt();
            case INT16 -> node.isInt() && node.intValue() == (short) node.intValue();
            case INT8 -> node.isInt() && node.intValue() == (byte) node.intValue();
            case ARRAY -> node.isArray();
            case MAP -> node.isObject() || (node.isArray() && !ConnectData.hasStringKeys(schema));
            case STRUCT -> node.isObject();
        };
        if (!fits) {
            return 0;
        }
        return schema.type() == Schema.Type.STRUCT
                ? 2
                        + schema.fields().stream()
                                .filter(field -> node.has(field.name()))
                                .count()
                : 2;
    }
}
