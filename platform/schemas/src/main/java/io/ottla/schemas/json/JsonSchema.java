package io.ottla.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.schemas.Incompatibility;
import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.JsonText;
import io.ottla.schemas.ParsedSchema;
import io.ottla.schemas.SchemaType;
import io.ottla.schemas.TagChange;
import io.ottla.schemas.Tagged;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/** A JSON Schema with the documents it refers to. */
public final class JsonSchema implements ParsedSchema {
    private final JsonNode document;
    private final JsonNode linked;

    JsonSchema(JsonNode document, JsonNode linked) {
        this.document = document;
        this.linked = linked;
    }

    /** For a validator: one document that accepts the same values and has all that it refers to. It must not be changed. */
    public JsonNode linked() {
        return linked;
    }

    /**
     * Whether a validator may load an address: only a schema of schemas, which it has built in.
     *
     * @throws InvalidSchema for any other, which is a reference that leads nowhere
     */
    public static boolean requireBuiltIn(String address) {
        if (address.startsWith(Linker.MISSING)) {
            throw Documents.missing(
                    URLDecoder.decode(address.substring(Linker.MISSING.length()), StandardCharsets.UTF_8));
        }
        return Documents.isMetaSchema(address);
    }

    /**
     * A value to start from. It fits, unless the schema's demands are too intricate to be met by trying.
     *
     * @param fits whether a document like that of {@link #linked} accepts a value
     */
    public JsonNode sample(BiPredicate<JsonNode, JsonNode> fits) {
        return Sampler.sample(linked, fits);
    }

    @Override
    public SchemaType type() {
        return SchemaType.JSON;
    }

    /** The order of members stays: it is the author's, and generators of code keep it. */
    @Override
    public String canonicalText() {
        return JsonText.compact(document);
    }

    @Override
    public String normalizedText() {
        return JsonText.compact(JsonText.sorted(document));
    }

    @Override
    public String formatted(String format) {
        return canonicalText();
    }

    @Override
    public List<Tagged> tagged() {
        return TagChange.found(JsonPlaces.of(document));
    }

    @Override
    public String retagged(TagChange change) {
        JsonNode copy = document.deepCopy();
        change.carryOut(JsonPlaces.of(copy));
        return JsonText.compact(copy);
    }

    @Override
    public List<Incompatibility> whyItCannotRead(ParsedSchema writer) {
        return Comparison.whyItCannotRead(
                SchemaView.root(linked), SchemaView.root(((JsonSchema) writer).linked), false);
    }

    @Override
    public List<Incompatibility> whyItCannotReadLeniently(ParsedSchema writer) {
        return Comparison.whyItCannotRead(SchemaView.root(linked), SchemaView.root(((JsonSchema) writer).linked), true);
    }

    @Override
    public List<String> topLevelFields() {
        return document.path("properties").properties().stream()
                .map(Map.Entry::getKey)
                .toList();
    }
}
