package io.ottla.records.codec;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.ottla.schemas.UnfitData;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.Optional;

/** The JSON of keys and values, which is UTF-8 without a mark (RFC 8259, 8.1). Numbers keep their digits; nesting and lengths are bounded. */
public final class JsonData {
    /** Creates the nodes of trees. */
    public static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private static final int MAX_DEPTH = 500;
    private static final int MAX_TEXT = 64 << 20;
    private static final int MAX_PLAIN_SCALE = 100;
    private static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .disable(JsonFactory.Feature.CHARSET_DETECTION)
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(MAX_DEPTH)
                            .maxStringLength(MAX_TEXT)
                            .build())
                    .build())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private static final ObjectReader STRICT =
            MAPPER.readerFor(JsonNode.class).with(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY);

    private JsonData() {}

    /** The document in these bytes; empty if they are not exactly one. */
    public static Optional<JsonNode> parse(byte[] bytes) {
        try {
            return Optional.ofNullable(MAPPER.readTree(bytes)).filter(node -> !node.isMissingNode());
        } catch (IOException | NumberFormatException malformed) {
            return Optional.empty();
        }
    }

    static JsonGenerator generator(OutputStream target) throws IOException {
        return MAPPER.createGenerator(target).disable(JsonGenerator.Feature.AUTO_CLOSE_JSON_CONTENT);
    }

    static JsonParser parser(byte[] bytes) throws IOException {
        return MAPPER.createParser(bytes);
    }

    /**
     * The document in these bytes as one line, as its tree would be written; empty if they are not exactly one. It builds no tree,
     * which can take forty times the memory (safety rule X1).
     */
    public static Optional<byte[]> compact(byte[] bytes) {
        try (JsonParser in = MAPPER.createParser(bytes)) {
            byte[] line = in.nextToken() == null ? null : compact(in, bytes.length);
            return in.nextToken() == null ? Optional.ofNullable(line) : Optional.empty();
        } catch (IOException | NumberFormatException malformed) {
            return Optional.empty();
        }
    }

    /** The value at whose first token the parser stands, as one line. The parser ends at the value's last token. */
    public static byte[] compact(JsonParser in, int expectedBytes) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream(expectedBytes);
        try (JsonGenerator out = generator(line)) {
            do {
                if (in.hasToken(JsonToken.VALUE_NUMBER_FLOAT)) {
                    out.writeNumber(in.getDecimalValue());
                } else {
                    out.copyCurrentEvent(in);
                }
            } while (!out.getOutputContext().inRoot() && in.nextToken() != null);
        }
        return line.toByteArray();
    }

    /** Whether the bytes are exactly one document. Builds no tree. */
    public static boolean isValid(byte[] bytes) {
        try (JsonParser parser = MAPPER.createParser(bytes)) {
            return parser.nextToken() != null && parser.skipChildren().nextToken() == null;
        } catch (IOException malformed) {
            return false;
        }
    }

    /**
     * The document that somebody wrote.
     *
     * @throws UnfitData with the place of the mistake
     */
    public static JsonNode require(String text) {
        try {
            JsonNode node = STRICT.readTree(new SignedZeros(STRICT.createParser(text)));
            if (node == null) {
                throw new UnfitData("the text is empty, but must be JSON");
            }
            return node;
        } catch (JsonProcessingException e) {
            JsonLocation at = e.getLocation();
            String line = at == null || at.getLineNr() < 2 ? "" : "line " + at.getLineNr() + ", ";
            String place = at == null ? "" : " at " + line + "column " + at.getColumnNr();
            throw new UnfitData("the text is not JSON" + place + ": "
                    + e.getOriginalMessage().replaceAll(" (\\(start marker|\\(bound as|for `ObjectNode`).*", ""));
        } catch (NumberFormatException e) {
            throw new UnfitData("the text has a number that is too large");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A tree as UTF-8. */
    public static byte[] bytes(JsonNode value) {
        try {
            return MAPPER.writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A tree on one line. A small decimal has its zeros instead of an exponent. */
    public static String text(JsonNode value) {
        return text(value, new DecodedSize(Long.MAX_VALUE));
    }

    /** Like {@link #text(JsonNode)}, but for decoded data, whose names and symbols a schema may make long. Throws {@link TooLargeData}. */
    public static String text(JsonNode value, DecodedSize size) {
        StringBuilder text = new StringBuilder();
        try (JsonGenerator out = new PlainDecimals(MAPPER.createGenerator(size.writingTo(text)))) {
            value.serialize(out, MAPPER.getSerializerProviderInstance());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    /** A decimal has no negative zero. The mapper keeps a number as a double only if the parser calls it not finite. */
    private static final class SignedZeros extends JsonParserDelegate {
        SignedZeros(JsonParser source) {
            super(source);
        }

        /** The delegate's own method is quicker than the inherited one. */
        @Override
        public String nextFieldName() throws IOException {
            return delegate.nextFieldName();
        }

        @Override
        public boolean isNaN() throws IOException {
            return getDecimalValue().signum() == 0 && getText().startsWith("-");
        }
    }

    private static final class PlainDecimals extends JsonGeneratorDelegate {
        PlainDecimals(JsonGenerator target) {
            super(target, false);
        }

        @Override
        public void writeNumber(BigDecimal number) throws IOException {
            boolean plain = number.scale() > 0 && number.scale() <= MAX_PLAIN_SCALE;
            delegate.writeNumber(plain ? number.toPlainString() : number.toString());
        }
    }
}
