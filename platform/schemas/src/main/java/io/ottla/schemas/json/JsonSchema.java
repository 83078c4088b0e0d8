package io.ottla.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.schemas.Incompatibility;
import io.ottla.schemas.JsonText;
import io.ottla.schemas.ParsedSchema;
import io.ottla.schemas.SchemaType;
import io.ottla.schemas.TagChange;
import io.ottla.schemas.Tagged;
import java.util.List;
import java.util.Map;

/** A JSON Schema with the documents it refers to. */
final class JsonSchema implements ParsedSchema {
    private final SchemaView schema;

    JsonSchema(SchemaView schema) {
        this.schema = schema;
    }

    @Override
    public SchemaType type() {
        return SchemaType.JSON;
    }

    /** The order of members stays: it is the author's, and generators of code keep it. */
    @Override
    public String canonicalText() {
        return JsonText.compact(schema.node());
    }

    @Override
    public String normalizedText() {
        return JsonText.compact(JsonText.sorted(schema.node()));
    }

    @Override
    public String formatted(String format) {
        return canonicalText();
    }

    @Override
    public List<Tagged> tagged() {
        return TagChange.found(JsonPlaces.of(schema.node()));
    }

    @Override
    public String retagged(TagChange change) {
        JsonNode document = schema.node().deepCopy();
        change.carryOut(JsonPlaces.of(document));
        return JsonText.compact(document);
    }

    @Override
    public List<Incompatibility> whyItCannotRead(ParsedSchema writer) {
        return Comparison.whyItCannotRead(schema, ((JsonSchema) writer).schema, false);
    }

    @Override
    public List<Incompatibility> whyItCannotReadLeniently(ParsedSchema writer) {
        return Comparison.whyItCannotRead(schema, ((JsonSchema) writer).schema, true);
    }

    @Override
    public List<String> topLevelFields() {
        return schema.get("properties").properties().stream()
                .map(Map.Entry::getKey)
                .toList();
    }
}
