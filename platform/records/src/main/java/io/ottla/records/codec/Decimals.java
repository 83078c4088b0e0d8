package io.ottla.records.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import io.ottla.schemas.UnfitData;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Optional;

/** Reads decimals from JSON without rounding them. */
final class Decimals {
    /** No decimal has more digits, so that an exponent cannot take all memory. */
    static final int MAX_DIGITS = 1_000;

    private Decimals() {}

    /** A number, or a string of one. */
    static Optional<BigDecimal> in(JsonNode value) {
        try {
            String text = value.asText().strip();
            return text.length() > 2 * MAX_DIGITS
                    ? Optional.empty()
                    : Optional.of(new BigDecimal(text))
                            .filter(number ->
                                    number.precision() <= MAX_DIGITS && Math.abs((long) number.scale()) <= MAX_DIGITS);
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    static BigDecimal require(JsonNode value, String path) {
        return in(value).orElseThrow(() -> UnfitData.expected(path, "a decimal number such as 19.99", value));
    }

    /** Empty if the bytes are too many to be meant as a number. */
    static Optional<JsonNode> show(byte[] unscaled, int scale) {
        return unscaled.length == 0 || unscaled.length > MAX_DIGITS / 3
                ? Optional.empty()
                : Optional.of(DecimalNode.valueOf(new BigDecimal(new BigInteger(unscaled), scale)));
    }
}
