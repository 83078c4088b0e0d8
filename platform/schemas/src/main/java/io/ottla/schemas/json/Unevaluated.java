package io.ottla.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;

/** {@code unevaluatedProperties} and {@code unevaluatedItems}, whose meaning depends on everything beside them. */
final class Unevaluated {
    /** The keywords by which another schema may evaluate a member. */
    private static final List<String> APPLICATORS =
            List.of("allOf", "anyOf", "oneOf", "if", "dependencies", "dependentSchemas", "contains");

    /** What they mean where no other schema applies. */
    private static final Map<String, String> PLAIN =
            Map.of("unevaluatedProperties", "additionalProperties", "unevaluatedItems", "items");

    private Unevaluated() {}

    /** The schema with their plain keywords, where that is possible. */
    static SchemaView spelledOut(SchemaView schema) {
        if (PLAIN.keySet().stream().noneMatch(schema::has)
                || APPLICATORS.stream().anyMatch(schema::has)) {
            return schema;
        }
        ObjectNode plain = schema.without(List.of());
        PLAIN.forEach((keyword, other) -> {
            if (schema.has(keyword)) {
                plain.putIfAbsent(other, schema.get(keyword));
            }
        });
        return schema.with(plain);
    }

    /** Without a plain keyword, only a schema that says the same as before is let through. */
    static void compare(Comparison comparison, SchemaView reader, SchemaView writer, String keyword, String path) {
        JsonNode plain = reader.get(PLAIN.getOrDefault(keyword, keyword));
        boolean demands = !plain.isObject()
                && !plain.isBoolean()
                && !reader.child(keyword).acceptsEverything();
        if (demands && !reader.get(keyword).equals(writer.get(keyword))) {
            comparison.report("UNEVALUATED_CHANGED", path + "/" + keyword, "demands what the writing schema did not");
        }
    }
}
