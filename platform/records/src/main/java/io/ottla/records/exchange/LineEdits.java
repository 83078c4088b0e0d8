package io.ottla.records.exchange;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.records.codec.JsonData;
import io.ottla.schemas.UnfitData;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32C;

/** A decoded line has each part twice, and only one form is written. Checksums show an edit of the other, which would be lost. */
public final class LineEdits {
    private static final List<String> PARTS = List.of("key", "value", "headers");

    private LineEdits() {}

    static void addChecksums(ObjectNode line) {
        ObjectNode sums = line.withObjectProperty("decoding").putObject("checksums");
        PARTS.forEach(part -> sums.put(
                part, checksum(line.path(part)) + checksum(line.path("decoded").path(part))));
    }

    /**
     * Refuses a line in which only the unused form of a part was edited, or whose used form has a rounded number.
     *
     * @param usesDecoded whether the decoded form is written, and not the bytes
     */
    public static void requireUsed(JsonNode line, String part, boolean usesDecoded) {
        String sums = line.path("decoding").path("checksums").path(part).asText();
        JsonNode decoded = line.path("decoded").path(part);
        // A checksum is costly, so the one that an unedited line does not need is computed last.
        BooleanSupplier sameBytes = () -> sums.startsWith(checksum(line.path(part)));
        BooleanSupplier sameDecoded = () -> sums.endsWith(checksum(decoded));
        boolean encodesDecoded = usesDecoded && !decoded.isMissingNode();
        if (LongNumbers.areListed(line, part) && (encodesDecoded || !sameBytes.getAsBoolean())) {
            LongNumbers.requireUnrounded(line, part, encodesDecoded ? decoded : document(line.path(part)));
        }
        if (decoded.isMissingNode()) {
            return;
        }
        if (!usesDecoded && !sameDecoded.getAsBoolean() && sameBytes.getAsBoolean()) {
            throw new UnfitData(
                    "decoded." + part + " was edited, but the field " + part + " would be written; edit that field"
                            + (part.equals("headers")
                                    ? ""
                                    : ", or encode the decoded data with "
                                            + (part.equals("key") ? "--key-schema" : "--schema")));
        }
        if (usesDecoded && !sameBytes.getAsBoolean() && sameDecoded.getAsBoolean()) {
            throw new UnfitData(
                    "the field " + part + " was edited, but decoded." + part + " would be encoded; edit that instead");
        }
    }

    /** Whether the decoded form of a part is no longer what was printed. */
    public static boolean isDecodedEdited(JsonNode line, String part) {
        JsonNode sums = line.path("decoding").path("checksums").path(part);
        return sums.isTextual()
                && !sums.asText().endsWith(checksum(line.path("decoded").path(part)));
    }

    private static JsonNode document(JsonNode bytes) {
        return bytes.isTextual()
                ? JsonData.parse(bytes.asText().getBytes(UTF_8)).orElse(bytes)
                : bytes;
    }

    private static String checksum(JsonNode data) {
        CRC32C sum = new CRC32C();
        add(data, sum);
        return HexFormat.of().toHexDigits((int) sum.getValue());
    }

    /** Tools such as jq reorder fields and round numbers to doubles. That is no edit. */
    private static void add(JsonNode data, CRC32C sum) {
        sum.update(data.getNodeType().name().getBytes(UTF_8));
        if (data.isObject()) {
            List<Map.Entry<String, JsonNode>> fields = new ArrayList<>(data.properties());
            fields.sort(Map.Entry.comparingByKey());
            for (Map.Entry<String, JsonNode> field : fields) {
                sum.update(field.getKey().getBytes(UTF_8));
                add(field.getValue(), sum);
            }
        } else if (data.isArray()) {
            data.forEach(item -> add(item, sum));
        } else {
            String text = data.isNumber() ? hex(data) : data.asText();
            sum.update(text.getBytes(UTF_8));
        }
        sum.update(0);
    }

    /** As {@link Double#toHexString}, which runs a regular expression on each number. */
    static String hex(JsonNode number) {
        double value = number.isInt() ? number.intValue() : Double.parseDouble(number.asText()) + 0.0;
        if (!Double.isFinite(value) || Math.abs(value) < Double.MIN_NORMAL) {
            return Double.toHexString(value);
        }
        long fraction = Double.doubleToRawLongBits(value) << 12;
        int digits = Math.max(1, 16 - Long.numberOfTrailingZeros(fraction) / 4);
        return (value < 0 ? "-0x1." : "0x1.")
                + HexFormat.of().toHexDigits(fraction).substring(0, digits) + "p" + Math.getExponent(value);
    }
}
