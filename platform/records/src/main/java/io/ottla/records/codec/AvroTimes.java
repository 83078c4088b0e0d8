package io.ottla.records.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.ottla.schemas.UnfitData;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.OptionalLong;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** Avro's dates, times and timestamps, as ISO 8601 writes them. */
final class AvroTimes {
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final long SECONDS_PER_DAY = 86_400;

    private enum Kind {
        DATE("date", "a date such as 2026-12-26"),
        TIME("time-", "a time such as 10:15:30.123"),
        INSTANT("timestamp-", "a timestamp such as 2026-12-26T10:15:30.123Z"),
        LOCAL("local-timestamp-", "a timestamp without a zone, such as 2026-12-26T10:15:30.123");

        private final String prefix;
        private final String example;

        Kind(String prefix, String example) {
            this.prefix = prefix;
            this.example = example;
        }
    }

    private AvroTimes() {}

    /** The number itself if the type is no time, or if no time has that number. */
    static JsonNode show(Schema type, long number) {
        Kind kind = kind(type);
        if (kind == null) {
            return LongNode.valueOf(number);
        }
        long units = unitsPerSecond(type);
        long seconds = Math.floorDiv(number, units);
        int nanos = (int) (Math.floorMod(number, units) * (NANOS_PER_SECOND / units));
        return switch (kind) {
            case DATE -> TextNode.valueOf(LocalDate.ofEpochDay(number).toString());
            case TIME ->
                seconds < 0 || seconds >= SECONDS_PER_DAY
                        ? LongNode.valueOf(number)
                        : TextNode.valueOf(DateTimeFormatter.ISO_LOCAL_TIME.format(
                                LocalTime.ofSecondOfDay(seconds).withNano(nanos)));
            case INSTANT ->
                TextNode.valueOf(Instant.ofEpochSecond(seconds, nanos).toString());
            case LOCAL ->
                TextNode.valueOf(DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(
                        LocalDateTime.ofEpochSecond(seconds, nanos, ZoneOffset.UTC)));
        };
    }

    /** Whether the value is the text of a time of this type. */
    static boolean mayBe(Schema type, JsonNode value) {
        try {
            return value.isTextual() && read(type, value, "").isPresent();
        } catch (UnfitData otherText) {
            return false;
        }
    }

    /** The number of a time; empty if the type is no time, or the value is a whole number already. */
    static OptionalLong read(Schema type, JsonNode value, String path) {
        Kind kind = kind(type);
        if (kind == null || value.isIntegralNumber()) {
            // A number in another unit, or a date without its hyphens, would mean a year with five digits.
            if (kind != null
                    && type.getLogicalType() != null
                    && value.canConvertToLong()
                    && mayNotBeMeant(type, kind, value.asLong())) {
                throw UnfitData.expected(path, kind.example, value);
            }
            return OptionalLong.empty();
        }
        String text = value.asText().strip().replaceFirst(" ", "T").replace(" ", "");
        try {
            return OptionalLong.of(
                    switch (kind) {
                        case DATE -> LocalDate.parse(text).toEpochDay();
                        case TIME ->
                            units(
                                    type,
                                    LocalTime.parse(text)
                                            .atDate(LocalDate.EPOCH)
                                            .toInstant(ZoneOffset.UTC),
                                    path);
                        case INSTANT -> units(type, instant(text), path);
                        case LOCAL -> units(type, LocalDateTime.parse(text).toInstant(ZoneOffset.UTC), path);
                    });
        } catch (DateTimeException | ArithmeticException e) {
            throw UnfitData.expected(path, kind.example, value);
        }
    }

    private static boolean mayNotBeMeant(Schema type, Kind kind, long number) {
        long days = kind == Kind.DATE ? number : number / unitsPerSecond(type) / SECONDS_PER_DAY;
        return days > LocalDate.of(9999, 12, 31).toEpochDay();
    }

    /** A timestamp without a zone is UTC, as everywhere in the commands. */
    private static Instant instant(String text) {
        TemporalAccessor parsed =
                DateTimeFormatter.ISO_DATE_TIME.parseBest(text, OffsetDateTime::from, LocalDateTime::from);
        return Instant.from(parsed instanceof LocalDateTime local ? local.atOffset(ZoneOffset.UTC) : parsed);
    }

    private static long units(Schema type, Instant time, String path) {
        BigDecimal units = BigDecimal.valueOf(time.getEpochSecond())
                .add(BigDecimal.valueOf(time.getNano(), 9))
                .multiply(BigDecimal.valueOf(unitsPerSecond(type)));
        if (units.stripTrailingZeros().scale() > 0) {
            throw UnfitData.at(path, "is more precise than its type " + AvroMeanings.name(type));
        }
        return units.longValueExact();
    }

    private static @Nullable Kind kind(Schema type) {
        String name = AvroMeanings.name(type);
        for (Kind kind : Kind.values()) {
            if (name.startsWith(kind.prefix)) {
                return kind;
            }
        }
        return null;
    }

    private static long unitsPerSecond(Schema type) {
        String name = AvroMeanings.name(type);
        return name.endsWith("-millis")
                ? 1_000
                : name.endsWith("-micros") ? 1_000_000 : name.endsWith("-nanos") ? NANOS_PER_SECOND : 1;
    }
}
