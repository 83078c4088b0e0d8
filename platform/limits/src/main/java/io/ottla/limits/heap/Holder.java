package io.ottla.limits.heap;

import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/**
 * Whom the {@link HeapAccount} charges for a thing in one share.
 *
 * @param name a principal, a topic, or a prefix of names, which ends with an asterisk
 */
public record Holder(HeapShare share, String name) {
    private static final String ANONYMOUS = KafkaPrincipal.ANONYMOUS.toString();
    private static final int MAX_PREFIX_CHARS = 32;

    private static final int SIMILAR_CHARS = 3;

    /** A word with more digits is a counter or a random id. */
    private static final int MAX_PREFIX_DIGITS = 3;

    /** The principal, if one is known and has logged in. Otherwise the first word of the thing's name stands for its user. */
    public static Holder of(HeapShare share, @Nullable String principal, String thing) {
        return new Holder(share, principal == null || principal.equals(ANONYMOUS) ? prefix(thing) + "*" : principal);
    }

    private static String prefix(String thing) {
        int end = 0;
        int last = Math.min(thing.length(), MAX_PREFIX_CHARS);
        while (end < last && "_.:".indexOf(thing.charAt(end)) >= 0) {
            end++;
        }
        int firstDigit = last;
        int digits = 0;
        for (; end < last && Character.isLetterOrDigit(thing.charAt(end)); end++) {
            if (Character.isDigit(thing.charAt(end))) {
                firstDigit = Math.min(firstDigit, end);
                digits++;
            }
        }
        return thing.substring(0, digits > MAX_PREFIX_DIGITS ? firstDigit : end);
    }

    /** Whether a prefix stands for the user. */
    public boolean isPrefix() {
        return name.endsWith("*");
    }

    /** Whether a user can become another holder by choosing another name. */
    boolean isChosen() {
        return isPrefix() || share == HeapShare.PRODUCERS;
    }

    /** Whether both are in one share, and their names begin alike. */
    boolean resembles(Holder other) {
        return share == other.share && name.regionMatches(0, other.name, 0, SIMILAR_CHARS);
    }

    @Override
    public String toString() {
        return share.words() + " of " + name.replaceAll("\\p{Cc}", " ");
    }
}
