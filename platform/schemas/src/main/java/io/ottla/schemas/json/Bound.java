package io.ottla.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** A lower or upper bound of a number. An exclusive one is out itself. */
record Bound(BigDecimal value, boolean exclusive, boolean lower) {
    /** In draft 4 exclusiveness is a boolean beside the bound, since draft 6 a bound of its own; the tighter one counts. */
    static Optional<Bound> of(SchemaView schema, boolean lower) {
        JsonNode limit = schema.get(lower ? "minimum" : "maximum");
        JsonNode exclusive = schema.get(lower ? "exclusiveMinimum" : "exclusiveMaximum");
        return tightest(Stream.of(
                        limit.isNumber() ? new Bound(limit.decimalValue(), exclusive.booleanValue(), lower) : null,
                        exclusive.isNumber() ? new Bound(exclusive.decimalValue(), true, lower) : null)
                .filter(Objects::nonNull));
    }

    static Optional<Bound> tightest(Stream<Bound> bounds) {
        return bounds.reduce((one, other) -> one.isTighter(other) ? one : other);
    }

    /** Whether this lower bound leaves no number below an upper one. */
    boolean liesAbove(Bound upper) {
        int order = value.compareTo(upper.value);
        return order > 0 || (order == 0 && (exclusive || upper.exclusive));
    }

    /** Whether this one lets less through. */
    boolean isTighter(Bound other) {
        int order = lower ? value.compareTo(other.value) : other.value.compareTo(value);
        return order > 0 || (order == 0 && exclusive && !other.exclusive);
    }
}
