package io.ottla.http.rest.format;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;

/** Reads JSON scalars as Confluent's servers do: a number may come as text, and text as a number or a boolean. */
public final class Scalars {
    private static final int MAX_NUMBER_CHARS = 40;

    private Scalars() {}

    /** Whether a field is missing or null. */
    public static boolean isAbsent(JsonNode field) {
        return field.isMissingNode() || field.isNull();
    }

    /** Whether a numeric or boolean field is absent or empty text, which forms send for a field left blank. */
    public static boolean isBlank(JsonNode field) {
        return isAbsent(field) || (field.isTextual() && field.textValue().isBlank());
    }

    /** The text of a string, number or boolean. */
    public static Optional<String> text(JsonNode field) {
        return field.isValueNode() && !field.isNull() ? Optional.of(field.asText()) : Optional.empty();
    }

    /** A whole number of 64 bits, such as {@code 7}, {@code 7.0} or {@code "7"}. */
    public static Optional<Long> longValue(JsonNode field) {
        try {
            return text(field)
                    .filter(text -> text.length() <= MAX_NUMBER_CHARS)
                    .map(text -> new BigDecimal(text.strip()).longValueExact());
        } catch (NumberFormatException | ArithmeticException notWhole) {
            return Optional.empty();
        }
    }

    /** A whole number of 32 bits. */
    public static Optional<Integer> intValue(JsonNode field) {
        return longValue(field).filter(value -> value == value.intValue()).map(Long::intValue);
    }

    /** A boolean, its name in any case, or 0 or 1. */
    public static Optional<Boolean> flag(JsonNode field) {
        return switch (text(field).orElse("").strip().toLowerCase(Locale.ROOT)) {
            case "true", "1" -> Optional.of(true);
            case "false", "0" -> Optional.of(false);
            default -> Optional.empty();
        };
    }
}
