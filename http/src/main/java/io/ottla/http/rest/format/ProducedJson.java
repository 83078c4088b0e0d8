package io.ottla.http.rest.format;

import akka.util.ByteString;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.records.codec.JsonData;
import io.ottla.web.Json;
import io.ottla.web.JsonStrings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;

/**
 * Parses the body of a request to produce. Data that needs no schema goes straight to the bytes of its record, which stand in the tree as
 * a {@link BinaryNode}. A body that is unusual in any way is parsed as a whole instead, so it has the same result or error.
 */
public final class ProducedJson {
    private static final ObjectReader PARTS = Json.mapper()
            .reader()
            .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .with(StreamReadFeature.STRICT_DUPLICATE_DETECTION);
    private static final int USUAL_BYTES = 1024;

    private final byte[] bytes;
    private final JsonParser in;

    /** Reads a member's value, at whose first token the parser stands. */
    private interface Member {
        JsonNode read(ProducedJson body, String name, ObjectNode earlier) throws IOException;
    }

    private ProducedJson(byte[] bytes, JsonParser in) {
        this.bytes = bytes;
        this.in = in;
    }

    /** A batch of version 2 in this format; empty if it is not JSON. */
    public static Optional<JsonNode> batch(ByteString json, String format) {
        Optional<DataFormat> plain = DataFormat.named(format);
        Member ofRecord = (body, name, earlier) -> isPart(name) ? body.data(plain) : body.tree();
        return parse(json, (body, name, earlier) -> name.equals("records") ? body.list(ofRecord) : body.tree());
    }

    /** A record of version 3; empty if it is not JSON. */
    public static Optional<JsonNode> record(ByteString json) {
        Member ofPart = (body, name, earlier) -> name.equals("data")
                ? body.data(DataFormat.named(earlier.path("type").asText()))
                : body.tree();
        return parse(json, (body, name, earlier) -> isPart(name) ? body.object(ofPart) : body.tree());
    }

    private static boolean isPart(String name) {
        return name.equals("value") || name.equals("key");
    }

    private static Optional<JsonNode> parse(ByteString json, Member member) {
        byte[] bytes = json.toArrayUnsafe();
        try (JsonParser in = PARTS.createParser(bytes)) {
            // Only in UTF-8 without a mark are the parser's places those of the bytes.
            if (in.nextToken() == JsonToken.START_OBJECT
                    && bytes[0] == '{'
                    && in.currentTokenLocation().getByteOffset() == 0) {
                JsonNode whole = new ProducedJson(bytes, in).object(member);
                return in.nextToken() == null ? Optional.of(whole) : Optional.empty();
            }
        } catch (IOException | IllegalArgumentException unusual) {
            return Json.parse(json);
        }
        return Json.parse(json);
    }

    private JsonNode object(Member member) throws IOException {
        if (!in.isExpectedStartObjectToken()) {
            return tree();
        }
        ObjectNode object = Json.object();
        for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
            in.nextToken();
            object.set(name, member.read(this, name, object));
        }
        return object;
    }

    private JsonNode list(Member member) throws IOException {
        if (!in.isExpectedStartArrayToken()) {
            return tree();
        }
        ArrayNode list = JsonData.NODES.arrayNode();
        while (in.nextToken() != JsonToken.END_ARRAY) {
            list.add(object(member));
        }
        return list;
    }

    private JsonNode data(Optional<DataFormat> format) throws IOException {
        if (format.orElse(null) == DataFormat.JSON && !in.hasToken(JsonToken.VALUE_NULL)) {
            return BinaryNode.valueOf(JsonData.compact(in, USUAL_BYTES));
        }
        if (format.orElse(null) == DataFormat.BINARY && in.hasToken(JsonToken.VALUE_STRING)) {
            int from = (int) in.currentTokenLocation().getByteOffset() + 1;
            int end = JsonStrings.nextQuoteOrEscape(bytes, from);
            if (end < bytes.length && bytes[end] == '"') {
                ByteBuffer decoded = Base64.getDecoder().decode(ByteBuffer.wrap(bytes, from, end - from));
                return BinaryNode.valueOf(
                        decoded.limit() == decoded.capacity()
                                ? decoded.array()
                                : Arrays.copyOf(decoded.array(), decoded.limit()));
            }
        }
        return tree();
    }

    private JsonNode tree() throws IOException {
        return switch (in.currentToken()) {
            case VALUE_STRING -> JsonData.NODES.textNode(in.getText());
            case VALUE_NULL -> JsonData.NODES.nullNode();
            case VALUE_NUMBER_INT ->
                in.getNumberType() == JsonParser.NumberType.INT
                        ? JsonData.NODES.numberNode(in.getIntValue())
                        : PARTS.readTree(in);
            default -> PARTS.readTree(in);
        };
    }
}
