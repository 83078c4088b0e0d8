package io.ottla.tier.format;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes the keys of a round unique, so that no key is written with two contents (safety rule T3).
 *
 * @param version of the manifest that the round writes
 * @param random drawn for each manifest, entry and page, but for the first 16 bits, which mark the process that writes
 */
public record Stamp(long version, int leaderEpoch, long random) {
    /** The order in which a restore prefers manifests: by version, then by leader epoch. */
    public static final Comparator<Stamp> RANK =
            Comparator.comparingLong(Stamp::version).thenComparingInt(Stamp::leaderEpoch);

    private static final Pattern FORM = Pattern.compile("(\\d{20})-(\\d{1,10})-(\\p{XDigit}{16})(\\..*)?");

    private static final int DRAWN_BITS = 48;

    /** A stamp of this writer. */
    public static Stamp drawn(long version, int leaderEpoch, int writer, long random) {
        return new Stamp(version, leaderEpoch, (long) writer << DRAWN_BITS | (random & ((1L << DRAWN_BITS) - 1)));
    }

    /** The mark of a process, from a random number. */
    public static int writer(long random) {
        return (int) (random >>> DRAWN_BITS);
    }

    /** The stamp that the last part of a key begins with. */
    public static Optional<Stamp> of(String key) {
        Matcher parts = FORM.matcher(key.substring(key.lastIndexOf('/') + 1));
        try {
            return parts.matches()
                    ? Optional.of(new Stamp(
                            Long.parseLong(parts.group(1)),
                            Integer.parseInt(parts.group(2)),
                            Long.parseUnsignedLong(parts.group(3), 16)))
                    : Optional.empty();
        } catch (NumberFormatException tooLarge) {
            return Optional.empty();
        }
    }

    /** As it stands in keys. */
    public String text() {
        return String.format(Locale.ROOT, "%020d-%d-%016x", version, leaderEpoch, random);
    }
}
