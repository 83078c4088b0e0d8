package io.ottla.console.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.web.Json;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A key, value or header as text. {@code size} is in bytes; {@code problem} says why it was not decoded. */
public record Payload(
        String format,
        int size,
        String text,
        boolean truncated,
        @Nullable String problem) {
    private static final int MAX_HEX_BYTES = 32 * 1024;
    private static final Pattern CONTROLS = Pattern.compile("[\\x00-\\x08\\x0e-\\x1a]");

    /** JSON or text if the bytes are printable UTF-8, and otherwise hex. */
    static Payload detect(byte[] bytes) {
        try {
            String text = UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            if (CONTROLS.matcher(text).find()) {
                return hex(bytes);
            }
            boolean json = (text.startsWith("{") || text.startsWith("["))
                    && bytes.length <= PayloadDecoder.MAX_DECODED_BYTES
                    && Json.parse(bytes).isPresent();
            return new Payload(json ? "json" : "text", bytes.length, text, false, null);
        } catch (CharacterCodingException binary) {
            return hex(bytes);
        }
    }

    static Payload utf8(byte[] bytes) {
        return new Payload("text", bytes.length, new String(bytes, UTF_8), false, null);
    }

    static Payload hex(byte[] bytes) {
        int shown = Math.min(bytes.length, MAX_HEX_BYTES);
        return new Payload(
                "hex", bytes.length, HexFormat.ofDelimiter(" ").formatHex(bytes, 0, shown), shown < bytes.length, null);
    }

    Payload withProblem(String reason) {
        return new Payload(format, size, text, truncated, reason);
    }

    Payload truncate(int maxChars) {
        return text.length() <= maxChars ? this : new Payload(format, size, prefix(text, maxChars), true, problem);
    }

    /** The start of a text, without splitting a surrogate pair. */
    static String prefix(String text, int maxChars) {
        if (text.length() <= maxChars) {
            return text;
        }
        return text.substring(0, Character.isHighSurrogate(text.charAt(maxChars - 1)) ? maxChars - 1 : maxChars);
    }
}
