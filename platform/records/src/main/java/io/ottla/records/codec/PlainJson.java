package io.ottla.records.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.ottla.schemas.JsonText;
import io.ottla.schemas.NamedSchema;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** JSON with a JSON Schema. Only writing needs the validator. */
final class PlainJson implements PlainCodec {
    private static final int SAMPLE_DEPTH = 6;
    private static final Map<String, String> SAMPLES_BY_FORMAT = Map.of(
            "date",
            "1970-01-01",
            "date-time",
            "1970-01-01T00:00:00Z",
            "time",
            "00:00:00Z",
            "uuid",
            new UUID(0, 0).toString());

    private final String text;
    private final List<NamedSchema> references;
    private @Nullable JsonSchemaCodec validating;

    PlainJson(String text, List<NamedSchema> references) {
        this.text = text;
        this.references = references;
    }

    @Override
    public Data read(ByteBuffer bytes, DecodeLimit limit) {
        byte[] all = new byte[bytes.remaining()];
        bytes.get(all);
        limit.requireTreeFits(all);
        return new Data(JsonData.parse(all).orElseThrow(() -> new UnfitData("The bytes are not JSON")), null);
    }

    @Override
    public synchronized byte[] write(Data data) {
        if (validating == null) {
            validating = new JsonSchemaCodec(text, references);
        }
        return validating.encode(data.json());
    }

    @Override
    public JsonNode sample() {
        JsonNode root = JsonText.parse(text);
        return sample(root, root, 0, new SampleSize());
    }

    private static JsonNode sample(JsonNode root, JsonNode schema, int depth, SampleSize size) {
        JsonNode given = Stream.of(
                        schema.path("const"), schema.path("default"), schema.at("/examples/0"), schema.at("/enum/0"))
                .filter(value -> !value.isMissingNode() && !value.isNull())
                .findFirst()
                .orElse(null);
        if (given != null || depth > SAMPLE_DEPTH) {
            return given == null ? NullNode.instance : size.counted(given);
        }
        String reference = schema.path("$ref").asText();
        if (reference.startsWith("#/")) {
            return sample(root, root.at(reference.substring(1)), depth + 1, size);
        }
        for (JsonNode branch : schema.has("oneOf") ? schema.path("oneOf") : schema.path("anyOf")) {
            if (!branch.path("type").asText().equals("null")) {
                return sample(root, branch, depth + 1, size);
            }
        }
        return switch (type(schema)) {
            case "string" ->
                TextNode.valueOf(
                        SAMPLES_BY_FORMAT.getOrDefault(schema.path("format").asText(), ""));
            case "integer", "number" ->
                schema.has("minimum") ? size.counted(schema.path("minimum")) : LongNode.valueOf(0);
            case "boolean" -> BooleanNode.FALSE;
            case "array" -> JsonData.NODES.arrayNode();
            default -> {
                ObjectNode object = JsonData.NODES.objectNode();
                schema.path("properties")
                        .propertyStream()
                        .takeWhile(one -> size.takes(one.getKey().length()))
                        .forEach(one -> object.set(one.getKey(), sample(root, one.getValue(), depth + 1, size)));
                yield object;
            }
        };
    }

    private static String type(JsonNode schema) {
        for (JsonNode one : schema.path("type")) {
            if (!one.asText().equals("null")) {
                return one.asText();
            }
        }
        return schema.path("type").asText();
    }
}
