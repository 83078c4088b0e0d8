package io.ottla.serdes.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.victools.jsonschema.generator.Option;
import com.github.victools.jsonschema.generator.OptionPreset;
import com.github.victools.jsonschema.generator.SchemaGenerator;
import com.github.victools.jsonschema.generator.SchemaGeneratorConfigBuilder;
import com.github.victools.jsonschema.generator.SchemaVersion;
import io.ottla.schemas.JsonText;
import io.ottla.serdes.registry.SchemaKind;
import io.ottla.serdes.registry.SchemaText;
import java.util.Set;

/**
 * The schemas that Ottla 0.3.0 and earlier derived: open objects of a class's Java fields. No schema that describes the records
 * correctly is compatible with such a one, so a subject that has one stays with them.
 */
final class FieldSchemas {
    private static final Set<String> KEYWORDS = Set.of("$schema", "definitions", "type", "properties", "title");

    private FieldSchemas() {}

    /** Whether a schema has their form. */
    static boolean isOne(SchemaText text) {
        JsonNode schema = text.kind() == SchemaKind.JSON ? JsonText.parse(text.text()) : JsonText.object();
        return schema.path("$schema").asText().equals(DerivedSchema.DRAFT)
                && schema.has("title")
                && schema.has("type")
                && schema.propertyStream().allMatch(member -> KEYWORDS.contains(member.getKey()));
    }

    static SchemaText of(Class<?> type, boolean nullables) {
        SchemaGeneratorConfigBuilder config =
                new SchemaGeneratorConfigBuilder(SchemaVersion.DRAFT_7, OptionPreset.PLAIN_JSON);
        config.forTypesInGeneral()
                .withTitleResolver(scope -> scope.getType().getErasedType() == type ? type.getSimpleName() : null);
        if (nullables) {
            config.with(Option.NULLABLE_ALWAYS_AS_ANYOF)
                    .forFields()
                    .withNullableCheck(field -> !field.getType().isPrimitive());
        }
        ObjectNode schema = new SchemaGenerator(config.build()).generateSchema(type);
        if (nullables) {
            useOneOf(schema);
        }
        return SchemaText.of(SchemaKind.JSON, schema.toString());
    }

    /** The generator writes a nullable property as anyOf. */
    private static void useOneOf(JsonNode node) {
        node.forEach(FieldSchemas::useOneOf);
        if (node instanceof ObjectNode object && object.path("anyOf").isArray()) {
            object.set("oneOf", object.remove("anyOf"));
        }
    }
}
