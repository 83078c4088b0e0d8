package io.ottla.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The types of JSON that a schema lets through.
 *
 * @param names of JSON Schema; {@code integer} is there whenever {@code number} is
 */
record Types(Set<String> names) {
    static final List<String> ALL = List.of("array", "boolean", "integer", "null", "number", "object", "string");

    static Types of(SchemaView schema) {
        return schema.has("type")
                ? named(schema.get("type"))
                : of(schema.values()
                        .map(values -> values.stream().map(Types::nameOf))
                        .orElseGet(ALL::stream));
    }

    /** Those in the value of a {@code type}. */
    static Types named(JsonNode type) {
        return of((type.isArray() ? type.valueStream() : Stream.of(type)).map(JsonNode::asText));
    }

    private static Types of(Stream<String> named) {
        Set<String> names = named.collect(Collectors.toCollection(TreeSet::new));
        if (names.contains("number")) {
            names.add("integer");
        }
        return new Types(names);
    }

    static boolean isWhole(JsonNode value) {
        return value.isNumber() && value.decimalValue().stripTrailingZeros().scale() <= 0;
    }

    boolean includes(Types others) {
        return names.containsAll(others.names);
    }

    boolean include(String name) {
        return names.contains(name);
    }

    private static String nameOf(JsonNode value) {
        return isWhole(value) ? "integer" : value.getNodeType().name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        return names.containsAll(ALL) ? "everything" : String.join(", ", names);
    }
}
