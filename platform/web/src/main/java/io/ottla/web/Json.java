package io.ottla.web;

import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.util.ByteString;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The JSON of HTTP requests and responses, for all parts. Numbers keep their digits; nesting and lengths are bounded. Only a
 * format with other rules has a mapper of its own.
 */
public final class Json {
    private static final int MAX_DEPTH = 500;
    private static final int MAX_TEXT = 64 << 20;

    private static final JsonMapper MAPPER = JsonMapper.builder(com.fasterxml.jackson.core.JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(MAX_DEPTH)
                            .maxStringLength(MAX_TEXT)
                            .build())
                    .enable(StreamReadFeature.USE_FAST_BIG_NUMBER_PARSER)
                    .build())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private static final ObjectReader LENIENT = MAPPER.reader()
            .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .without(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
    private static final ObjectWriter WRITER = MAPPER.writer();

    private Json() {}

    /** The shared mapper, for binding to classes. Do not configure it: derive a reader or a writer. */
    public static ObjectMapper mapper() {
        return MAPPER;
    }

    /** The first document in a text, whatever follows it. Its fractions are doubles. Link requests and connectors' files allow that. */
    public static JsonNode first(String text) throws JsonProcessingException {
        return LENIENT.readTree(text);
    }

    /** A new empty object. */
    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** The document in these bytes; empty if they are not exactly one. */
    public static Optional<JsonNode> parse(byte[] bytes) {
        return parse(bytes, 0, bytes.length);
    }

    /** The document in this range of bytes; empty if they are not exactly one. */
    public static Optional<JsonNode> parse(byte[] bytes, int from, int length) {
        try {
            JsonNode node = MAPPER.readTree(bytes, from, length);
            return node == null || node.isMissingNode() ? Optional.empty() : Optional.of(node);
        } catch (IOException | NumberFormatException malformed) {
            return Optional.empty();
        }
    }

    /** The document in a request's body, which may begin with a byte order mark; empty if it is not exactly one. */
    public static Optional<JsonNode> parse(ByteString body) {
        return parse(body.toArrayUnsafe());
    }

    /** Why a body that may be meant as JSON was not parsed, as the end of a sentence: it has another encoding, or exceeds a limit. */
    public static Optional<String> obstacle(ByteString body) {
        try (JsonParser in = MAPPER.createParser(body.toArrayUnsafe())) {
            in.nextToken();
            in.skipChildren();
            return Optional.empty();
        } catch (StreamConstraintsException limit) {
            return Optional.of("exceeds a limit: " + limit.getOriginalMessage().replaceFirst(", from `.*`", ""));
        } catch (IOException malformed) {
            return Optional.of("is not UTF-8")
                    .filter(_ -> String.valueOf(malformed.getMessage()).contains("Invalid UTF-8"));
        }
    }

    /** A tree, record, map or list as UTF-8. */
    public static byte[] bytes(Object value) {
        try {
            return WRITER.writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException("JSON could not be written to memory", e);
        }
    }

    /** A tree, record, map or list as text. */
    public static String text(Object value) {
        return new String(bytes(value), StandardCharsets.UTF_8);
    }

    /** An answer with this document as {@code application/json}. */
    public static HttpResponse response(int status, JsonNode node) {
        return response(status, ContentTypes.APPLICATION_JSON, node);
    }

    /** An answer with this document. */
    public static HttpResponse response(int status, ContentType type, JsonNode node) {
        return HttpResponse.create()
                .withStatus(StatusCodes.get(status))
                .withEntity(HttpEntities.create(type, ByteString.fromArrayUnsafe(bytes(node))));
    }

    /** An answer without a body. */
    public static HttpResponse empty(int status) {
        return HttpResponse.create().withStatus(StatusCodes.get(status));
    }
}
