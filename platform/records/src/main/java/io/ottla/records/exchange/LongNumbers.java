package io.ottla.records.exchange;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.records.codec.JsonData;
import io.ottla.schemas.UnfitData;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Tools such as jq 1.6 round numbers to doubles. A line lists the numbers that this could change as strings, so that it shows. */
final class LongNumbers {
    private static final String FIELD = "longNumbers";
    private static final int DIGITS_KEPT = 15;
    private static final int DIGITS_PRINTED = 17;
    private static final double EXACT_INTEGERS = 0x1p53;

    private LongNumbers() {}

    /** Adds the list to the description of a key or a value, unless it is empty. */
    static void list(JsonNode data, ObjectNode decoding) {
        for (BigDecimal number : numbers(data, new TreeSet<>())) {
            double near = number.doubleValue();
            boolean kept = number.precision() <= DIGITS_KEPT
                    || (number.scale() == 0
                            ? Math.abs(near) < EXACT_INTEGERS
                            : Double.isFinite(near) && BigDecimal.valueOf(near).compareTo(number) == 0);
            if (!kept) {
                decoding.withArrayProperty(FIELD).add(number.toString());
            }
        }
    }

    /** Refuses data in which a double has taken the place of a listed number. */
    static void requireUnrounded(JsonNode line, String part, JsonNode data) {
        Set<BigDecimal> present = numbers(data, new TreeSet<>());
        Map<Double, BigDecimal> gone = new HashMap<>();
        for (JsonNode listed : line.path("decoding").path(part).path(FIELD)) {
            JsonData.parse(listed.asText().getBytes(StandardCharsets.UTF_8))
                    .filter(JsonNode::isNumber)
                    .map(JsonNode::decimalValue)
                    .filter(number -> !present.contains(number))
                    .ifPresent(number -> gone.put(number.doubleValue(), number));
        }
        for (BigDecimal number : gone.isEmpty() ? Set.<BigDecimal>of() : present) {
            BigDecimal former = gone.get(number.doubleValue());
            if (former != null && isPrintedDouble(number)) {
                throw new UnfitData("in the " + part + ", " + former + " was rounded to " + number
                        + "; edit the lines with a tool that keeps all digits, such as jq 1.7, or delete decoding."
                        + part + "." + FIELD + " if the new number is meant");
            }
        }
    }

    static boolean areListed(JsonNode line, String part) {
        return line.path("decoding").path(part).has(FIELD);
    }

    private static boolean isPrintedDouble(BigDecimal number) {
        double near = number.doubleValue();
        return number.stripTrailingZeros().precision() <= DIGITS_PRINTED
                || (Double.isFinite(near) && new BigDecimal(near).compareTo(number) == 0);
    }

    private static Set<BigDecimal> numbers(JsonNode data, Set<BigDecimal> found) {
        if (data.isNumber()) {
            found.add(data.decimalValue());
        }
        data.forEach(item -> numbers(item, found));
        return found;
    }
}
