package io.ottla.records.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.ottla.schemas.UnfitData;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;

/** Bytes in JSON: a string if they are text, else an object with their base64. */
public final class Bytes {
    private static final String BASE64 = "base64";

    private Bytes() {}

    /** The bytes as a string if they are UTF-8. */
    public static Optional<String> utf8(byte[] bytes) {
        String text = new String(bytes, UTF_8);
        boolean exact = text.indexOf('\uFFFD') < 0 || Arrays.equals(text.getBytes(UTF_8), bytes);
        return exact ? Optional.of(text) : Optional.empty();
    }

    /** The bytes as a string if they are UTF-8 and have no control characters but white space and the escape of terminal colours. */
    public static Optional<String> printable(byte[] bytes) {
        for (byte one : bytes) {
            if ((one >= 0 && one < '\t') || (one > '\r' && one < 0x1b)) {
                return Optional.empty();
            }
        }
        return utf8(bytes);
    }

    /** The object with the base64. */
    public static JsonNode base64(byte[] bytes) {
        return JsonData.NODES.objectNode().put(BASE64, Base64.getEncoder().encodeToString(bytes));
    }

    static JsonNode toJson(byte[] bytes) {
        return printable(bytes).<JsonNode>map(TextNode::valueOf).orElseGet(() -> base64(bytes));
    }

    /** Whether the node has one of the two forms. */
    public static boolean isIn(JsonNode node) {
        return node.isTextual() || (node.size() == 1 && node.path(BASE64).isTextual());
    }

    /**
     * The bytes in either form.
     *
     * @throws UnfitData that names the path
     */
    public static byte[] of(JsonNode node, String path) {
        if (!isIn(node)) {
            throw UnfitData.at(path, "must be a string, or {\"base64\": \"...\"}");
        }
        try {
            return node.isTextual()
                    ? node.asText().getBytes(UTF_8)
                    : Base64.getDecoder().decode(node.path(BASE64).asText());
        } catch (IllegalArgumentException e) {
            throw UnfitData.at(path, "is not base64");
        }
    }
}
