package io.ottla.serdes;

import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.NamedSchema;
import io.ottla.schemas.SchemaType;
import io.ottla.serdes.registry.RegistryClient;
import io.ottla.serdes.registry.SchemaText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.SerializationException;

/** Collects the sources of the schemas that a schema builds on. */
public final class SchemaSources {
    private SchemaSources() {}

    /**
     * The sources of all that the schema refers to, directly or not, by the name it is referred to with; what others build on
     * comes before them.
     *
     * @throws SerializationException if there are more than a thousand
     */
    public static Map<String, String> of(SchemaText schema, RegistryClient registry) {
        Map<String, String> sources = new LinkedHashMap<>();
        named(schema, registry).forEach(source -> sources.put(source.name(), source.text()));
        return sources;
    }

    /** Like {@link #of}, but returns a list, as a parser takes it. JSON Schemas may use one name for different things. */
    public static List<NamedSchema> named(SchemaText schema, RegistryClient registry) {
        try {
            return NamedSchema.collect(SchemaType.valueOf(schema.kind().name()), new Registered(schema, registry));
        } catch (InvalidSchema e) {
            throw new SerializationException("a schema has " + e.getMessage());
        }
    }

    private record Registered(SchemaText schema, RegistryClient registry) implements NamedSchema.Source {
        @Override
        public String text() {
            return schema.text();
        }

        @Override
        public Map<String, Registered> references() {
            Map<String, Registered> targets = new LinkedHashMap<>();
            schema.references()
                    .forEach(reference -> targets.putIfAbsent(
                            reference.name(),
                            new Registered(
                                    registry.version(reference.subject(), reference.version())
                                            .schema(),
                                    registry)));
            return targets;
        }
    }
}
