package io.ottla.records;

import static java.nio.charset.StandardCharsets.UTF_16BE;

import io.ottla.records.codec.Bytes;
import io.ottla.records.codec.JsonData;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads bytes that name no schema: as JSON or text if they are printable, else as the number or UUID that they look like. */
final class Guesses {
    /** Ids, counts and times, even in nanoseconds, have the bits of far smaller doubles. */
    private static final double SMALLEST_DOUBLE = 1e-9;

    private static final double LARGEST_DOUBLE = 1e15;
    private static final Pattern ESCAPE = Pattern.compile("(\\\\u\\p{XDigit}{4}){1,64}|\\\\.");
    private static final Pattern VISIBLE = Pattern.compile("[[\\p{L}\\p{M}\\p{N}\\p{P}\\p{S} ]&&[^\"\\\\]]+");

    private Guesses() {}

    static Payload of(byte[] bytes) {
        return Bytes.printable(bytes).map(text -> ofText(bytes, text)).orElseGet(() -> ofBinary(bytes));
    }

    private static Payload ofText(byte[] bytes, String text) {
        String start = text.stripLeading();
        boolean json = (start.startsWith("{") || start.startsWith("[")) && JsonData.isValid(bytes);
        return json ? Payload.of("json", bytes, withLetters(text)) : Payload.of("text", bytes, text);
    }

    /** Python writes every letter beyond ASCII as an escape. Characters that one cannot see stay escapes. */
    private static String withLetters(String json) {
        if (!json.contains("\\u")) {
            return json;
        }
        return ESCAPE.matcher(json).replaceAll(escape -> {
            String letters = escape.group(1) == null
                    ? ""
                    : new String(HexFormat.of().parseHex(escape.group().replace("\\u", "")), UTF_16BE);
            return Matcher.quoteReplacement(VISIBLE.matcher(letters).matches() ? letters : escape.group());
        });
    }

    static Payload ofBinary(byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        Format format = switch (bytes.length) {
            case Integer.BYTES -> Format.INT;
            case Long.BYTES -> isDouble(buffer.getLong()) ? Format.DOUBLE : Format.LONG;
            case 2 * Long.BYTES -> isUuid(new UUID(buffer.getLong(), buffer.getLong())) ? Format.UUID : Format.HEX;
            default -> Format.HEX;
        };
        Payload shown = format.show(bytes);
        return format == Format.HEX
                ? shown
                : shown.asGuess("As bytes: " + Payload.hex(bytes).text());
    }

    private static boolean isDouble(long bits) {
        double size = Math.abs(Double.longBitsToDouble(bits));
        return size >= SMALLEST_DOUBLE && size <= LARGEST_DOUBLE;
    }

    private static boolean isUuid(UUID id) {
        return id.variant() == 2 && id.version() >= 1 && id.version() <= 8;
    }
}
