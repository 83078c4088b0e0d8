package io.ottla.admin;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns values such as {@code 7d} and {@code 1GiB} into the numbers that settings take. */
public final class Units {
    private static final Pattern AMOUNT = Pattern.compile("(\\d{1,19}(?:\\.\\d{1,9})?) ?([a-zA-Z]+)");
    private static final Pattern OF_BYTES =
            Pattern.compile("(.*\\.)?bytes(\\..*)?|.*\\.(buffer\\.size|throttled\\.rate)");
    private static final Map<String, Long> MILLIS = Map.of(
            "ms", 1L, "s", 1_000L, "m", 60_000L, "min", 60_000L, "h", 3_600_000L, "d", 86_400_000L, "w", 604_800_000L);
    private static final Map<String, Long> MILLIS_BY_SUFFIX =
            Map.of("ms", 1L, "seconds", 1_000L, "minutes", 60_000L, "hours", 3_600_000L);
    private static final Map<String, Long> BYTES = Map.of(
            "b",
            1L,
            "kib",
            1L << 10,
            "mib",
            1L << 20,
            "gib",
            1L << 30,
            "tib",
            1L << 40,
            "kb",
            1_000L,
            "mb",
            1_000_000L,
            "gb",
            1_000_000_000L,
            "tb",
            1_000_000_000_000L);

    private Units() {}

    /** The settings in their order, each as {@link #expand(String, String)} gives it. */
    public static Map<String, String> expand(Map<String, String> settings) {
        Map<String, String> expanded = new LinkedHashMap<>();
        settings.forEach((name, value) -> expanded.put(name, expand(name, value)));
        return expanded;
    }

    /** The value without its unit, if the name is that of a time or a size. Any other value stays as it is. */
    public static String expand(String name, String value) {
        Matcher amount = AMOUNT.matcher(value.strip());
        if (!amount.matches()) {
            return value;
        }
        Long step = MILLIS_BY_SUFFIX.get(name.substring(name.lastIndexOf('.') + 1));
        if (step != null) {
            return Long.toString(time(name, value, step));
        }
        return OF_BYTES.matcher(name).matches() ? Long.toString(bytes(name, value)) : value;
    }

    /** The value with the largest unit that leaves a whole number, which {@link #expand(String, String)} reverses. */
    public static String shorten(String name, String value) {
        Long step = MILLIS_BY_SUFFIX.get(name.substring(name.lastIndexOf('.') + 1));
        boolean isSize = OF_BYTES.matcher(name).matches() || name.endsWith("_byte_rate");
        if (!value.matches("[1-9]\\d{0,14}") || (step == null ? !isSize : step != 1)) {
            return value;
        }
        long number = Long.parseLong(value);
        for (String unit : step == null ? List.of("TiB", "GiB", "MiB", "KiB") : List.of("d", "h", "min", "s")) {
            long size = step == null ? bytes(name, 1 + unit) : time(name, 1 + unit, 1);
            if (number % size == 0) {
                return number / size + unit;
            }
        }
        return value;
    }

    /** A time in whole seconds. A number without a unit is seconds. {@code name} is for the message of a refusal. */
    public static long seconds(String name, String value) {
        try {
            return Long.parseLong(value);
        } catch (NumberFormatException notPlain) {
            return time(name, value, 1_000);
        }
    }

    /** A time with its unit, in milliseconds. {@code name} is for the message of a refusal. */
    public static long millis(String name, String value) {
        return time(name, value, 1);
    }

    private static long time(String name, String value, long stepMs) {
        Matcher amount = AMOUNT.matcher(value.strip());
        // A capital M could mean months.
        Long unit = amount.matches() ? MILLIS.get(amount.group(2)) : null;
        if (unit == null) {
            throw new InvalidChoiceException(name + " takes a time in ms, s, min, h, d or w, not '" + value + "'");
        }
        return whole(name, amount, unit, stepMs);
    }

    /** The length of a unit of time, such as {@code h}. Its case matters. */
    public static Optional<Duration> timeUnit(String unit) {
        return Optional.ofNullable(MILLIS.get(unit)).map(Duration::ofMillis);
    }

    /** A size, with or without a unit. {@code name} is for the message of a refusal. */
    public static long bytes(String name, String value) {
        String text = value.strip();
        Matcher amount = AMOUNT.matcher(text.matches("\\d+") ? text + "B" : text);
        Long unit = amount.matches() ? BYTES.get(amount.group(2).toLowerCase(Locale.ROOT)) : null;
        if (unit == null) {
            throw new InvalidChoiceException(
                    name + " takes a size in B, KiB, MiB, GiB, TiB, kB, MB, GB or TB, not '" + value + "'");
        }
        return whole(name, amount, unit, 1);
    }

    private static long whole(String name, Matcher amount, long unit, long step) {
        try {
            return new BigDecimal(amount.group(1))
                    .multiply(BigDecimal.valueOf(unit))
                    .divide(BigDecimal.valueOf(step), 0, RoundingMode.UNNECESSARY)
                    .longValueExact();
        } catch (ArithmeticException e) {
            throw new InvalidChoiceException(
                    name + ": '" + amount.group() + "' is too large, or is not a whole number of the setting's unit");
        }
    }
}
