package io.ottla.records.search;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.records.codec.JsonData;
import io.ottla.schemas.UnfitData;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The value that a condition compares fields with. Without quotes, it is a number or a time if it looks like one. */
final class Operand {
    private static final Pattern NUMBER =
            Pattern.compile("[-+]?(\\d{1,100}(\\.\\d{0,100})?|\\.\\d{1,100})([eE][-+]?\\d{1,4})?");
    private static final Pattern TIME =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)(?:[T ](\\d\\d:\\d\\d[\\d:.]*) ?(?:Z|UTC|([-+][\\d:]+))?)?");
    private static final Pattern WITH_COMMA = Pattern.compile("[-+]?[\\d.]+,[\\d.,]+");
    private static final Pattern OTHER_FIGURES = Pattern.compile("[-+]?\\d[-\\d.,/_ ']*|\\d{4}-\\d\\d-\\d\\d.*");

    /** Options read these as times. As text they would give a wrong order. */
    private static final Pattern AGE_OR_EPOCH = Pattern.compile("\\d+(ms|min|[smhdwSHDW])|@\\d+");

    private static final Pattern OR = Pattern.compile("\\s(?i:or|\\|\\|)(\\s|$)");

    private static final double FEWEST_MILLIS = 1e10;
    private static final double MOST_MILLIS = 2.535e14;

    private final String text;
    private final boolean quoted;
    private final Optional<BigDecimal> number;
    private final Optional<Instant> time;

    /**
     * A value as it was typed.
     *
     * @param ordered whether the operator asks for an order
     * @throws UnfitData if it seems meant as a number or a time, but is none
     */
    Operand(String text, boolean quoted, boolean ordered) {
        this.text = text;
        this.quoted = quoted;
        number = quoted ? Optional.empty() : number(text);
        time = time(text);
        if (ordered && !quoted && AGE_OR_EPOCH.matcher(text).matches()) {
            throw new UnfitData(
                    "a condition takes no age and no @, so '" + text
                            + "' is no time here; write one such as 2026-12-26 10:15 or plain epoch milliseconds, or put text in quotes");
        }
        if (!quoted
                && number.isEmpty()
                && time.isEmpty()
                && (ordered ? OTHER_FIGURES : WITH_COMMA).matcher(text).matches()) {
            throw new UnfitData("'" + text
                    + "' is no number such as 1000.5, and no time such as 2026-12-26 10:15; put text in quotes");
        }
    }

    /** A sentence if the value may be meant as several. */
    Optional<String> doubt() {
        return !quoted && OR.matcher(text).find()
                ? Optional.of(
                        "'" + text
                                + "' is one value. For several, repeat the field: a = 1 or a = 2, a != 1 and a != 2. For one, put it in quotes.")
                : Optional.empty();
    }

    boolean isNull() {
        return !quoted && text.equals("null");
    }

    boolean isPartOf(JsonNode field) {
        return text(field).toLowerCase(Locale.ROOT).contains(text.toLowerCase(Locale.ROOT));
    }

    /**
     * Negative if the field is smaller; empty if the two cannot be compared. Numbers may be in strings, as Protobuf has its longs.
     * A date stands for its whole day in UTC, and a number beside a time for epoch milliseconds.
     */
    OptionalInt orderOf(JsonNode field) {
        String own = text(field);
        if (number.isPresent()) {
            Optional<Integer> order = number(own)
                    .map(one -> one.compareTo(number.get()))
                    .or(() -> time(own).flatMap(at -> epochMillis(number.get()).map(at::compareTo)));
            return order.stream().mapToInt(Integer::intValue).findFirst();
        }
        if (time.isPresent()) {
            Optional<Instant> at = time(own).or(() -> number(own).flatMap(Operand::epochMillis));
            boolean wholeDay = !text.contains(":");
            return at.stream()
                    .mapToInt(one -> (wholeDay ? one.truncatedTo(ChronoUnit.DAYS) : one).compareTo(time.get()))
                    .findFirst();
        }
        return field.isNumber() && !own.equals(text) ? OptionalInt.empty() : OptionalInt.of(own.compareTo(text));
    }

    /** Whether one of the two is a time, and the other a number. */
    boolean meetsTimeWithNumber(JsonNode field) {
        String own = text(field);
        return (time.isPresent() && number(own).isPresent())
                || (number.isPresent() && time(own).isPresent());
    }

    /** Empty for a number that is likely in another unit: seconds would mean early 1970, and microseconds a year with five digits. */
    private static Optional<Instant> epochMillis(BigDecimal number) {
        double size = Math.abs(number.doubleValue());
        return size == 0 || (size >= FEWEST_MILLIS && size <= MOST_MILLIS)
                ? Optional.of(Instant.ofEpochMilli(number.longValue()))
                : Optional.empty();
    }

    private static Optional<BigDecimal> number(String text) {
        return NUMBER.matcher(text).matches() ? Optional.of(new BigDecimal(text)) : Optional.empty();
    }

    private static Optional<Instant> time(String text) {
        Matcher parts = TIME.matcher(text);
        try {
            return parts.matches()
                    ? Optional.of(LocalDate.parse(parts.group(1))
                            .atTime(parts.group(2) == null ? LocalTime.MIDNIGHT : LocalTime.parse(parts.group(2)))
                            .toInstant(parts.group(3) == null ? ZoneOffset.UTC : ZoneOffset.of(parts.group(3))))
                    : Optional.empty();
        } catch (DateTimeException otherText) {
            return Optional.empty();
        }
    }

    private static String text(JsonNode field) {
        return field.isTextual() ? field.asText() : JsonData.text(field);
    }
}
