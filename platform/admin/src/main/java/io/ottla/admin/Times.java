package io.ottla.admin;

import java.time.Clock;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads points in time: {@code 2026-11-22T10:00:00Z} (or with an offset such as {@code +01:00}), {@code 2026-11-22T10:00}
 * and {@code 2026-11-22} in UTC, {@code 90s 15m 2h 7d 2w} ago, and {@code @1763805600000} milliseconds of the epoch.
 */
public final class Times {
    private static final Pattern AGO = Pattern.compile("(\\d{1,9})([a-zA-Z]+)");
    private static final Pattern EPOCH_MS = Pattern.compile("@(\\d{1,15})");

    /** As milliseconds, the seconds of the years 2001 to 2286 would mean early 1970. */
    private static final Pattern EPOCH_SECONDS = Pattern.compile("@[1-9]\\d{9}");

    private final Clock clock;

    private final @Nullable Consumer<String> warnings;

    /** Times relative to this clock's present. An age such as {@code 6M} is refused, because it could mean months. */
    public Times(Clock clock) {
        this(clock, null);
    }

    /** For a command that deletes nothing: it takes {@code 6M} as minutes, and gives a warning. */
    public Times(Clock clock, @Nullable Consumer<String> warnings) {
        this.clock = clock;
        this.warnings = warnings;
    }

    /** The instant, or a complaint that names the option. */
    public Instant parse(String option, String text) {
        return tryParse(text)
                .orElseThrow(() ->
                        new InvalidChoiceException(option + " takes a time such as 2026-11-22T10:00:00Z, 2026-11-22,"
                                + " 15m (ago) or @1763805600000 (epoch ms), not '" + text + "'" + advice(text)));
    }

    /** What to add to the refusal of a text. */
    public static String advice(String text) {
        if (EPOCH_SECONDS.matcher(text).matches()) {
            return "; that looks like seconds, so write " + text + "000";
        }
        return AGO.matcher(text).matches()
                ? "; an age is in s, m (minutes), h, d or w, so write months and years as days, such as 180d"
                : "";
    }

    /** A sentence for a plan, which shows how a time was understood. */
    public static String understood(Instant time) {
        return "The time is " + time.truncatedTo(ChronoUnit.MILLIS) + ".";
    }

    /** The instant; empty if the text is no time. */
    public Optional<Instant> tryParse(String text) {
        Matcher ago = AGO.matcher(text);
        if (ago.matches()) {
            if (warnings != null && ago.group(2).equals("M")) {
                warnings.accept("warning: " + text + " means " + ago.group(1) + " minutes; write months as days");
                return tryParse(ago.group(1) + "m");
            }
            String unit = ago.group(2).matches("[SHDW]") ? ago.group(2).toLowerCase(Locale.ROOT) : ago.group(2);
            return Units.timeUnit(unit)
                    .map(one -> clock.instant().minus(one.multipliedBy(Long.parseLong(ago.group(1)))));
        }
        Matcher epochMs = EPOCH_MS.matcher(text);
        if (epochMs.matches() && !EPOCH_SECONDS.matcher(text).matches()) {
            return Optional.of(Instant.ofEpochMilli(Long.parseLong(epochMs.group(1))));
        }
        try {
            return Optional.of(calendar(text.toUpperCase(Locale.ROOT).replace(' ', 'T')));
        } catch (DateTimeException e) {
            return Optional.empty(); // Not a time: the caller knows what else the text may be.
        }
    }

    private static Instant calendar(String text) {
        if (text.indexOf('T') < 0) {
            return LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant();
        }
        boolean zoned = text.endsWith("Z") || text.lastIndexOf('+') > 0 || text.lastIndexOf('-') > text.indexOf('T');
        return zoned
                ? OffsetDateTime.parse(text.replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2"))
                        .toInstant()
                : LocalDateTime.parse(text).atZone(ZoneOffset.UTC).toInstant();
    }
}
