package io.ottla.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.schemas.JsonText;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The keywords that apply to one JSON type. Validators of drafts 4 to 7 ignore them in a schema of another type. */
final class TypeKeywords {
    private static final Map<String, List<String>> BY_TYPE = Map.of(
            "object",
                    List.of(
                            "required",
                            "properties",
                            "patternProperties",
                            "additionalProperties",
                            "propertyNames",
                            "dependencies",
                            "minProperties",
                            "maxProperties"),
            "array", List.of("items", "additionalItems", "contains", "minItems", "maxItems", "uniqueItems"),
            "string", List.of("minLength", "maxLength", "pattern", "format"),
            "integer", List.of("minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf"));

    private TypeKeywords() {}

    /** A shallow copy of a schema without the keywords that its declared type, or a {@code $ref}, makes irrelevant. */
    static JsonNode relevant(JsonNode schema) {
        if (!(schema instanceof ObjectNode object) || !(schema.has("type") || schema.has("$ref"))) {
            return schema;
        }
        Set<String> types = new HashSet<>(Set.of(schema.path("type").asText()));
        schema.path("type").forEach(type -> types.add(type.asText()));
        if (types.contains("number")) {
            types.add("integer");
        }
        ObjectNode relevant = JsonText.object().setAll(object);
        BY_TYPE.forEach((type, keywords) -> {
            if (!types.contains(type)) {
                relevant.remove(keywords);
            }
        });
        return relevant;
    }
}
