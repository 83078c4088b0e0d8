package io.ottla.records.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.ottla.schemas.UnfitData;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Converts the messages that stand for a decimal or a date, anywhere in a message's JSON. */
final class ProtobufMeanings {
    private static final String DECIMAL = "confluent.type.Decimal";
    private static final String DATE = "google.type.Date";
    private static final String TIMESTAMP = "google.protobuf.Timestamp";
    private static final Pattern TIME = Pattern.compile(
            "(\\d{1,4})-(\\d\\d?)-(\\d\\d?)T(([01]?\\d|2[0-3]):[0-5]?\\d:([0-5]?\\d|60)|24:00:00)([.Z+-].*)");

    /** Gives the JSON that replaces a message's. */
    @FunctionalInterface
    interface Change {
        JsonNode apply(Descriptor type, JsonNode message, String path);
    }

    private ProtobufMeanings() {}

    static JsonNode show(Descriptor type, JsonNode json) {
        return show(type, json, "");
    }

    private static JsonNode show(Descriptor type, JsonNode json, String path) {
        return switch (type.getFullName()) {
            case DECIMAL -> {
                byte[] unscaled = Base64.getDecoder().decode(json.path("value").asText());
                yield Decimals.show(
                                unscaled.length == 0 ? new byte[1] : unscaled,
                                json.path("scale").asInt())
                        .orElse(json);
            }
            case DATE -> showDate(json);
            default -> eachField(type, json, path, ProtobufMeanings::show);
        };
    }

    /** A date without a year or a day stays an object. */
    private static JsonNode showDate(JsonNode json) {
        try {
            LocalDate date = LocalDate.of(
                    json.path("year").asInt(),
                    json.path("month").asInt(),
                    json.path("day").asInt());
            return date.getYear() == 0 ? json : TextNode.valueOf(date.toString());
        } catch (DateTimeException partial) {
            return json;
        }
    }

    static JsonNode read(Descriptor type, JsonNode json) {
        return read(type, json, "");
    }

    private static JsonNode read(Descriptor type, JsonNode json, String path) {
        boolean plain = json.isValueNode() && !json.isNull();
        if (plain && type.getFullName().equals(DECIMAL)) {
            BigDecimal number = Decimals.require(json, path);
            return JsonData.NODES
                    .objectNode()
                    .put(
                            "value",
                            Base64.getEncoder()
                                    .encodeToString(number.unscaledValue().toByteArray()))
                    .put("precision", number.precision())
                    .put("scale", number.scale());
        }
        if (plain && type.getFullName().equals(DATE)) {
            try {
                LocalDate date = LocalDate.parse(json.asText());
                return JsonData.NODES
                        .objectNode()
                        .put("year", date.getYear())
                        .put("month", date.getMonthValue())
                        .put("day", date.getDayOfMonth());
            } catch (DateTimeException e) {
                throw UnfitData.expected(path, "a date such as 2026-12-26", json);
            }
        }
        if (plain && type.getFullName().equals(TIMESTAMP) && !isTime(json.asText())) {
            throw UnfitData.at(path, "does not fit: " + json + " is no time such as 2026-12-26T10:15:30Z");
        }
        return eachField(type, json, path, ProtobufMeanings::read);
    }

    /** The library would carry a 26th month over into the next years. */
    private static boolean isTime(String text) {
        Matcher parts = TIME.matcher(text);
        try {
            return parts.matches()
                    && YearMonth.of(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)))
                            .isValidDay(Integer.parseInt(parts.group(3)));
        } catch (DateTimeException noMonth) {
            return false;
        }
    }

    private static JsonNode eachField(Descriptor type, JsonNode json, String path, Change change) {
        if (!json.isObject()) {
            return json;
        }
        ObjectNode changed = JsonData.NODES.objectNode();
        json.properties().forEach(member -> {
            FieldDescriptor field = field(type, member.getKey());
            changed.set(
                    member.getKey(),
                    field == null
                            ? member.getValue()
                            : eachMessage(field, member.getValue(), UnfitData.below(path, member.getKey()), change));
        });
        return changed;
    }

    /**
     * Changes the field's message, or each one in its list or map. Protobuf's own types have mappings of their own, and stay; a
     * timestamp is passed on to be checked.
     */
    static JsonNode eachMessage(FieldDescriptor field, JsonNode value, String path, Change change) {
        FieldDescriptor held = field.isMapField() ? field.getMessageType().findFieldByName("value") : field;
        if (held.getJavaType() != FieldDescriptor.JavaType.MESSAGE
                || (held.getMessageType().getFullName().startsWith("google.protobuf.")
                        && !held.getMessageType().getFullName().equals(TIMESTAMP))) {
            return value;
        }
        Descriptor type = held.getMessageType();
        if (field.isMapField() && value.isObject()) {
            ObjectNode entries = JsonData.NODES.objectNode();
            value.properties()
                    .forEach(one -> entries.set(
                            one.getKey(), change.apply(type, one.getValue(), UnfitData.below(path, one.getKey()))));
            return entries;
        }
        if (field.isRepeated() && value.isArray()) {
            ArrayNode items = JsonData.NODES.arrayNode();
            value.forEach(item -> items.add(change.apply(type, item, path + "[" + items.size() + "]")));
            return items;
        }
        return field.isRepeated() ? value : change.apply(type, value, path);
    }

    /** JSON may use the name in the schema, or that name in camel case. */
    static @Nullable FieldDescriptor field(Descriptor type, String name) {
        for (FieldDescriptor field : type.getFields()) {
            if (field.getName().equals(name) || field.getJsonName().equals(name)) {
                return field;
            }
        }
        return null;
    }
}
