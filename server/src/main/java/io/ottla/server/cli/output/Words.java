package io.ottla.server.cli.output;

import java.util.Collection;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats counts, sizes and durations for display. */
public final class Words {
    private static final String[] UNITS = {"B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB"};

    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");
    private static final Pattern CONTROL_IN_LINES = Pattern.compile("[\\p{Cc}&&[^\\t\\r\\n]]");

    private Words() {}

    /** The text with each control character as its escape in JSON. */
    public static String oneLine(String text) {
        return escaped(CONTROL, text);
    }

    /** Like {@link #oneLine}, but leaves tabs and line ends as they are. */
    static String lines(String text) {
        return escaped(CONTROL_IN_LINES, text);
    }

    private static String escaped(Pattern control, String text) {
        return control.matcher(text)
                .replaceAll(found ->
                        "\\\\u" + HexFormat.of().toHexDigits(found.group().charAt(0)));
    }

    /** {@code 1 record}, {@code 1,234 records}. */
    public static String count(long n, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", n, noun, n == 1 ? "" : "s");
    }

    /** {@code 512 B}, {@code 1.5 MiB}. */
    public static String bytes(long n) {
        double amount = n;
        int unit = 0;
        while (amount >= 1024 && unit < UNITS.length - 1) {
            amount /= 1024;
            unit++;
        }
        return unit == 0 ? n + " B" : String.format(Locale.ROOT, "%.1f %s", amount, UNITS[unit]);
    }

    /** {@code 1.9 s}. */
    public static String seconds(double seconds) {
        return String.format(Locale.ROOT, "%.1f s", seconds);
    }

    /** The value, or {@code -} for none. */
    public static String orDash(@Nullable Object value) {
        return value == null ? "-" : value.toString();
    }

    /** {@code 1,2,3}, or {@code -} for none. */
    public static String commas(Collection<?> values) {
        return values.isEmpty() ? "-" : values.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
