package io.ottla.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.schemas.JsonText;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Compatibility rules for single values: its enumeration, the bounds of numbers, the length and pattern of strings. */
final class ValueRules {
    private ValueRules() {}

    static void compare(Comparison comparison, SchemaView reader, SchemaView writer, Types written, String path) {
        compareValues(comparison, reader, writer, path);
        if (written.include("integer")) {
            compareBounds(comparison, reader, writer, true, path);
            compareBounds(comparison, reader, writer, false, path);
            compareMultiples(comparison, reader, writer, path);
        }
        if (written.include("string")) {
            Limits.compareLeast(comparison, reader, writer, "minLength", path);
            Limits.compareMost(comparison, reader, writer, "maxLength", path);
            if (reader.has("pattern") && !reader.get("pattern").equals(writer.get("pattern"))) {
                comparison.report(
                        "PATTERN_CHANGED", path + "/pattern", "is a pattern that the writing schema did not demand");
            }
            if (reader.has("format") && !reader.get("format").equals(writer.get("format")) && !comparison.isLenient()) {
                comparison.report(
                        "FORMAT_CHANGED",
                        path + "/format",
                        "is a format that the writing schema did not demand" + Comparison.LENIENT_ACCEPTS);
            }
        }
    }

    private static void compareValues(Comparison comparison, SchemaView reader, SchemaView writer, String path) {
        Optional<Set<String>> allowed = values(reader);
        if (allowed.isEmpty()) {
            return;
        }
        Optional<Set<String>> written = values(writer);
        String keyword = reader.has("const") ? "/const" : "/enum";
        if (written.isEmpty()) {
            comparison.report(
                    "ENUM_ARRAY_ADDED", path + keyword, "allows single values, where any could have been written");
        } else if (!allowed.get().containsAll(written.get())) {
            Set<String> missing = new HashSet<>(written.get());
            missing.removeAll(allowed.get());
            comparison.report(
                    "ENUM_ARRAY_NARROWED", path + keyword, "lacks values that may have been written: " + missing);
        }
    }

    /** The values that a schema lists, each as a text that equal values share. */
    static Optional<Set<String>> values(SchemaView schema) {
        return schema.values()
                .map(values -> values.stream().map(ValueRules::text).collect(Collectors.toSet()));
    }

    /** Numbers are equal by their value, whatever their digits. */
    private static String text(JsonNode value) {
        return value.isNumber()
                ? value.decimalValue().stripTrailingZeros().toString()
                : JsonText.compact(JsonText.sorted(value));
    }

    private static void compareBounds(
            Comparison comparison, SchemaView reader, SchemaView writer, boolean lower, String path) {
        Optional<Bound> demanded = Bound.of(reader, lower);
        Optional<Bound> written = Bound.of(writer, lower);
        String kind = lower ? "MINIMUM" : "MAXIMUM";
        String place = path + (lower ? "/minimum" : "/maximum");
        if (demanded.isPresent() && written.isEmpty()) {
            comparison.report(kind + "_ADDED", place, "is a bound that the writing schema did not have");
        } else if (demanded.isPresent() && demanded.get().isTighter(written.orElseThrow())) {
            comparison.report(
                    kind + (lower ? "_INCREASED" : "_DECREASED"),
                    place,
                    "is " + (lower ? "above" : "below") + " the bound of the writing schema");
        }
    }

    private static void compareMultiples(Comparison comparison, SchemaView reader, SchemaView writer, String path) {
        if (!reader.has("multipleOf")) {
            return;
        }
        BigDecimal demanded = reader.get("multipleOf").decimalValue();
        boolean whole = !Types.of(writer).include("number");
        BigDecimal written = writer.has("multipleOf")
                ? writer.get("multipleOf").decimalValue()
                : whole ? BigDecimal.ONE : BigDecimal.ZERO;
        boolean fits = written.signum() > 0 && demanded.signum() > 0 && isMultiple(written, demanded);
        if (!fits) {
            comparison.report(
                    "MULTIPLE_OF_CHANGED",
                    path + "/multipleOf",
                    "does not divide all numbers that may have been written");
        }
    }

    /** Exponents are the client's: numbers of a million digits are not computed with. */
    private static boolean isMultiple(BigDecimal number, BigDecimal divisor) {
        boolean moderate = Math.abs((long) number.scale()) + Math.abs((long) divisor.scale()) < 1_000;
        return moderate ? number.remainder(divisor).signum() == 0 : number.compareTo(divisor) == 0;
    }
}
