package io.ottla.limits.conventions;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The topic in which the nodes keep the dead letters of one share group and one of its topics. Its readers need the rights on both.
 *
 * <p>Its name ends in a hash of the two names, and its setting {@link #ORIGIN} has them in full. So any group has such a topic, no two share
 * one, and a changed setting gives nobody a right.
 *
 * @param topic where the records have failed
 */
public record LetterTopic(String group, String topic) {
    /** The topic setting that says whose letters it has. */
    public static final String ORIGIN = "ottla.dead.letters.of";

    private static final String PREFIX = "dlq.";
    private static final String IN_GROUP = " in group '";
    private static final int HASH_BYTES = 10;
    private static final int MAX_SHOWN_CHARS = 60;
    private static final Pattern NOT_SHOWN = Pattern.compile("[^a-z0-9]");

    /** It also matches the names that would keep such a topic out: in other case, or with underscores for dots. */
    private static final Pattern RESERVED =
            Pattern.compile("(?i)dlq[._][a-z0-9-]*[._][a-z0-9-]*[._]ottla-[0-9a-f]{" + 2 * HASH_BYTES + "}");

    /** Such as {@code dlq.workers.jobs.ottla-} and 20 hexadecimal digits. */
    public String name() {
        return namePrefix(group) + shown(topic) + ".ottla-" + hash(origin());
    }

    /** What the names of all of a group's letter topics begin with. Those of other groups may too. */
    public static String namePrefix(String group) {
        return PREFIX + shown(group) + ".";
    }

    /** The value of {@link #ORIGIN}. The quotes keep the spaces at the ends of a group's name. */
    public String origin() {
        return topic + IN_GROUP + group + "'";
    }

    /** Whether a topic of this name belongs to the nodes' dead letters, whoever has created it. */
    public static boolean isReserved(String name) {
        return name.regionMatches(true, 0, PREFIX, 0, 3)
                && RESERVED.matcher(name).matches();
    }

    /** Whose letters a topic with these overrides has. Empty unless its name confirms what they say. */
    public static Optional<LetterTopic> of(String name, Map<String, String> overrides) {
        String origin = overrides.getOrDefault(ORIGIN, "");
        int topicEnd = origin.indexOf(IN_GROUP);
        int groupStart = topicEnd + IN_GROUP.length();
        if (topicEnd < 0 || groupStart >= origin.length()) {
            return Optional.empty();
        }
        return Optional.of(new LetterTopic(
                        origin.substring(groupStart, origin.length() - 1), origin.substring(0, topicEnd)))
                .filter(letters -> letters.name().equals(name));
    }

    private static String shown(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return NOT_SHOWN
                .matcher(lower.substring(0, Math.min(lower.length(), MAX_SHOWN_CHARS)))
                .replaceAll("-");
    }

    private static String hash(String text) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest, 0, HASH_BYTES);
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("every JDK has SHA-256", missing);
        }
    }
}
