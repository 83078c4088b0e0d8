package io.ottla.serdes.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.victools.jsonschema.generator.Option;
import com.github.victools.jsonschema.generator.OptionPreset;
import com.github.victools.jsonschema.generator.SchemaGenerator;
import com.github.victools.jsonschema.generator.SchemaGeneratorConfigBuilder;
import com.github.victools.jsonschema.generator.SchemaVersion;
import com.networknt.schema.Error;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.ottla.schemas.LruCache;
import io.ottla.schemas.NamedSchema;
import io.ottla.schemas.json.JsonSchemaLanguage;
import io.ottla.serdes.SchemaSources;
import io.ottla.serdes.registry.RegistryClient;
import io.ottla.serdes.registry.SchemaText;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;

/** Derives JSON Schemas from classes and validates data. Thread-safe. */
final class JsonSchemas {
    private static final int CACHED_VALIDATORS = 1000;

    private final Map<Class<?>, JsonNode> ofClass = Collections.synchronizedMap(new WeakHashMap<>());
    private final LruCache<SchemaText, Schema> validators = new LruCache<>(CACHED_VALIDATORS);

    /** The schema of a class: its properties by their JSON names and types. */
    JsonNode of(Class<?> type, boolean nullables) {
        return ofClass.computeIfAbsent(type, unused -> generate(type, nullables));
    }

    /** The name of a schema, by which record name strategies call it. */
    static @Nullable String name(JsonNode schema) {
        return Optional.ofNullable(schema.get("title")).map(JsonNode::asText).orElse(null);
    }

    /**
     * Checks data.
     *
     * @throws SerializationException that names the places which do not fit
     */
    void validate(SchemaText schema, RegistryClient registry, JsonNode data) {
        List<Error> errors = validators
                .get(schema, unused -> validator(schema.text(), SchemaSources.named(schema, registry)))
                .validate(data);
        if (!errors.isEmpty()) {
            throw new SerializationException("the data does not fit its JSON schema: " + errors);
        }
    }

    private static Schema validator(String schema, List<NamedSchema> references) {
        return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
                .getSchema(new JsonSchemaLanguage()
                        .parse(schema, references, false)
                        .linked());
    }

    private static JsonNode generate(Class<?> type, boolean nullables) {
        SchemaGeneratorConfigBuilder config =
                new SchemaGeneratorConfigBuilder(SchemaVersion.DRAFT_7, OptionPreset.PLAIN_JSON);
        config.forTypesInGeneral().withTitleResolver(scope -> {
            Class<?> erased = scope.getType().getErasedType();
            return erased == type ? type.getSimpleName() : null;
        });
        if (nullables) {
            config.with(Option.NULLABLE_ALWAYS_AS_ANYOF)
                    .forFields()
                    .withNullableCheck(field -> !field.getType().isPrimitive());
        }
        ObjectNode schema = new SchemaGenerator(config.build()).generateSchema(type);
        if (nullables) {
            useOneOf(schema);
        }
        return schema;
    }

    /** The generator writes a nullable property as anyOf. */
    private static void useOneOf(JsonNode node) {
        node.forEach(JsonSchemas::useOneOf);
        if (node instanceof ObjectNode object && object.path("anyOf").isArray()) {
            object.set("oneOf", object.remove("anyOf"));
        }
    }
}
