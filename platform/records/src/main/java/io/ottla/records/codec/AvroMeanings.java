package io.ottla.records.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.ottla.schemas.UnfitData;
import io.ottla.schemas.avro.AvroMeaningRules;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.avro.Conversions;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;

/** What Avro's bytes mean by their logical type: decimals, UUIDs and durations. */
final class AvroMeanings {

    private static final List<String> DURATION_UNITS = List.of("months", "days", "milliseconds");
    private static final Schema BIG_DECIMAL = SchemaBuilder.record("BigDecimal")
            .fields()
            .requiredBytes("unscaled")
            .requiredInt("scale")
            .endRecord();

    private AvroMeanings() {}

    /** The name of a valid logical type, or of the one that equals a time of Debezium; empty text without one. */
    static String name(Schema type) {
        LogicalType logical = type.getLogicalType();
        return logical == null ? DebeziumTypes.time(type) : logical.getName();
    }

    static boolean isUuid(Schema type) {
        return name(type).equals("uuid");
    }

    static Optional<UUID> uuid(JsonNode value) {
        return Optional.of(value.asText())
                .filter(AvroMeaningRules.UUID_TEXT.asMatchPredicate())
                .map(UUID::fromString);
    }

    static JsonNode ofBytes(Schema type, byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return switch (name(type)) {
            case "decimal" ->
                Decimals.show(bytes, ((LogicalTypes.Decimal) type.getLogicalType()).getScale())
                        .orElseGet(() -> Bytes.base64(bytes));
            case "big-decimal" -> {
                JsonNode parts = AvroReader.read(BIG_DECIMAL, bytes, DecodeLimit.OF_NODE);
                yield Decimals.show(
                                Bytes.of(parts.path("unscaled"), ""),
                                parts.path("scale").asInt())
                        .orElseGet(() -> Bytes.base64(bytes));
            }
            case "uuid" -> TextNode.valueOf(new UUID(buffer.getLong(), buffer.getLong()).toString());
            case "duration" -> {
                ObjectNode duration = JsonData.NODES.objectNode();
                buffer.order(ByteOrder.LITTLE_ENDIAN);
                DURATION_UNITS.forEach(unit -> duration.put(unit, Integer.toUnsignedLong(buffer.getInt())));
                yield duration;
            }
            default -> Bytes.toJson(bytes);
        };
    }

    static JsonNode sampleOfBytes(Schema type) {
        if (name(type).equals("big-decimal")) {
            return LongNode.valueOf(0);
        }
        return ofBytes(
                type,
                new byte
                        [type.getType() == Schema.Type.FIXED
                                ? Math.min(type.getFixedSize(), Decimals.MAX_DIGITS)
                                : name(type).isEmpty() ? 0 : 1]);
    }

    /** Whether the value has the form of this type. */
    static boolean mayBe(Schema type, JsonNode value) {
        return switch (name(type)) {
            case "decimal", "big-decimal" -> Decimals.in(value).isPresent();
            case "uuid" -> uuid(value).isPresent();
            case "duration" -> value.isObject();
            default -> Bytes.isIn(value);
        };
    }

    static byte[] toBytes(Schema type, JsonNode value, String path) {
        byte[] bytes = switch (value.has("base64") ? "" : name(type)) {
            case "decimal" -> decimal(type, Decimals.require(value, path), path);
            case "big-decimal" ->
                new Conversions.BigDecimalConversion()
                        .toBytes(Decimals.require(value, path), type, type.getLogicalType())
                        .array();
            case "uuid" ->
                uuid(value)
                        .map(id -> ByteBuffer.allocate(2 * Long.BYTES)
                                .putLong(id.getMostSignificantBits())
                                .putLong(id.getLeastSignificantBits())
                                .array())
                        .orElseThrow(() -> UnfitData.expected(path, "a UUID", value));
            case "duration" -> duration(value, path);
            default -> Bytes.of(value, path);
        };
        return ofSize(type, bytes, path);
    }

    /** Whether the type is stored as bytes that have a meaning. */
    static boolean isMoreThanBytes(Schema type) {
        return (type.getType() == Schema.Type.BYTES || type.getType() == Schema.Type.FIXED)
                && !name(type).isEmpty();
    }

    /** The bytes, if the type takes so many. */
    static byte[] ofSize(Schema type, byte[] bytes, String path) {
        if (type.getType() == Schema.Type.FIXED && bytes.length != type.getFixedSize()) {
            throw UnfitData.at(path, "must have " + type.getFixedSize() + " bytes, not " + bytes.length);
        }
        return bytes;
    }

    private static byte[] decimal(Schema type, BigDecimal number, String path) {
        LogicalTypes.Decimal decimal = (LogicalTypes.Decimal) type.getLogicalType();
        int before = decimal.getPrecision() - decimal.getScale();
        if (decimal.getScale() > Decimals.MAX_DIGITS
                || number.stripTrailingZeros().scale() > decimal.getScale()) {
            throw UnfitData.at(path, "has more than " + decimal.getScale() + " digits after the point");
        }
        BigDecimal scaled = number.setScale(decimal.getScale(), RoundingMode.UNNECESSARY);
        if (scaled.precision() > decimal.getPrecision()) {
            throw UnfitData.at(path, "has more than " + before + " digits before the point");
        }
        return type.getType() == Schema.Type.FIXED
                ? new Conversions.DecimalConversion()
                        .toFixed(scaled, type, decimal)
                        .bytes()
                : scaled.unscaledValue().toByteArray();
    }

    private static byte[] duration(JsonNode value, String path) {
        ByteBuffer bytes =
                ByteBuffer.allocate(DURATION_UNITS.size() * Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        for (String unit : DURATION_UNITS) {
            JsonNode count = value.path(unit);
            if (!count.isIntegralNumber() || !count.canConvertToLong() || count.asLong() >>> Integer.SIZE != 0) {
                throw UnfitData.expected(
                        path, "an object with whole numbers of " + String.join(", ", DURATION_UNITS), value);
            }
            bytes.putInt((int) count.asLong());
        }
        return bytes.array();
    }
}
