package io.ottla.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.ottla.limits.records.OversizedRecord;
import io.ottla.records.codec.DecodeLimit;
import io.ottla.records.codec.JsonData;
import io.ottla.records.codec.PlainCodec;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A key, a value or a header as text.
 *
 * @param format how it was read, such as {@code avro}, {@code json} or {@code long}
 * @param size its bytes
 * @param truncated whether the text is only its start
 * @param problem why it was not read as it should be
 * @param guess the other reading, if the format is a guess
 * @param schema what it was decoded with
 * @param omitted names the fields of the bytes that the schema lacks, and the text too
 * @param contexts those in which the subject has another schema with this id, if there are several
 * @param branches the members in the text that only name the branch of an Avro union
 */
public record Payload(
        String format,
        int size,
        String text,
        boolean truncated,
        @Nullable String problem,
        @Nullable String guess,
        @Nullable Source schema,
        @Nullable String omitted,
        List<String> contexts,
        @JsonIgnore Set<String> branches) {
    private static final int MAX_HEX_BYTES = 32 * 1024;
    private static final Set<String> NOT_JSON = Set.of("text", "hex", "uuid");

    /**
     * A schema of the registry.
     *
     * @param subject the topic's subject if it has the schema, else another one; null if none is known
     * @param message the name of a Protobuf message
     */
    public record Source(
            int id,
            @Nullable String subject,
            @Nullable Integer version,
            @Nullable String message) {}

    static Payload of(String format, byte[] bytes, String text) {
        return new Payload(format, bytes.length, text, false, null, null, null, null, List.of(), Set.of());
    }

    static Payload of(String format, int size, PlainCodec.Data data, @Nullable Source schema, DecodeLimit limit) {
        String text = JsonData.text(data.json(), limit.sizeFor(size));
        return new Payload(format, size, text, false, null, null, schema, data.omitted(), List.of(), data.branches());
    }

    static Payload notRead(OversizedRecord record) {
        int size = (int) Math.min(Integer.MAX_VALUE, record.bytes());
        return new Payload(
                "text", size, "", true, "Not read: " + record.reason(), null, null, null, List.of(), Set.of());
    }

    static Payload hex(byte[] bytes) {
        int shown = Math.min(bytes.length, MAX_HEX_BYTES);
        return new Payload(
                "hex",
                bytes.length,
                HexFormat.ofDelimiter(" ").formatHex(bytes, 0, shown),
                shown < bytes.length,
                null,
                null,
                null,
                null,
                List.of(),
                Set.of());
    }

    /** What could not be read as it should be is no guess. */
    Payload withProblem(String reason) {
        return new Payload(format, size, text, truncated, reason, null, schema, omitted, contexts, branches);
    }

    Payload asGuess(String otherReading) {
        return new Payload(format, size, text, truncated, problem, otherReading, schema, omitted, contexts, branches);
    }

    Payload inOneOf(List<String> possible) {
        String doubt = "The contexts " + String.join(", ", possible)
                + " each have another schema with this id; choose the context";
        return new Payload(format, size, text, truncated, problem, doubt, schema, omitted, possible, branches);
    }

    Payload truncate(int maxChars) {
        return text.length() <= maxChars
                ? this
                : new Payload(
                        format,
                        size,
                        prefix(text, maxChars),
                        true,
                        problem,
                        guess,
                        schema,
                        omitted,
                        contexts,
                        branches);
    }

    /** The text, which for long binary data needs the bytes again. */
    public String wholeText(byte[] bytes) {
        return truncated && format.equals("hex") ? HexFormat.ofDelimiter(" ").formatHex(bytes) : text;
    }

    /** The document if the text is JSON, else the text as a string. */
    public JsonNode json() {
        Optional<JsonNode> document =
                NOT_JSON.contains(format) ? Optional.empty() : JsonData.parse(text.getBytes(UTF_8));
        return document.orElseGet(() -> TextNode.valueOf(text));
    }

    /** The start of a text, without splitting a surrogate pair. */
    static String prefix(String text, int maxChars) {
        if (text.length() <= maxChars) {
            return text;
        }
        return text.substring(0, Character.isHighSurrogate(text.charAt(maxChars - 1)) ? maxChars - 1 : maxChars);
    }
}
