package io.ottla.registry.state;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.schemas.Fingerprint;
import io.ottla.schemas.Reference;
import io.ottla.schemas.SchemaType;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A schema without its subject and version. Equal contents in one context share an id.
 *
 * @param type the language
 * @param text as it is kept
 * @param references the schemas it uses
 * @param metadata tags and properties, if there are any
 * @param ruleSet rules for clients, if there are any
 */
public record SchemaContent(
        SchemaType type,
        String text,
        List<Reference> references,
        @Nullable JsonNode metadata,
        @Nullable JsonNode ruleSet) {

    /** Takes an immutable copy. */
    public SchemaContent {
        references = List.copyOf(references);
    }

    /** A schema of nothing but text. */
    public static SchemaContent of(SchemaType type, String text) {
        return new SchemaContent(type, text, List.of(), null, null);
    }

    /** A copy of this content with another text. */
    public SchemaContent withText(String other) {
        return new SchemaContent(type, other, references, metadata, ruleSet);
    }

    /** A copy of this content with other metadata and rules. */
    SchemaContent withContract(@Nullable JsonNode otherMetadata, @Nullable JsonNode otherRules) {
        return new SchemaContent(type, text, references, otherMetadata, otherRules);
    }

    /**
     * A hash of the whole content, including its type. Nodes of {@code ottla.version} 1 use it as the guid, so records
     * may carry it and the recipe must not change.
     */
    public UUID fingerprint() {
        return Fingerprint.of(type, text, references, metadata, ruleSet);
    }

    /** A property of the metadata. */
    public Optional<String> property(String name) {
        return Optional.ofNullable(metadata)
                .map(present -> present.path("properties").path(name))
                .filter(JsonNode::isTextual)
                .map(JsonNode::textValue);
    }
}
