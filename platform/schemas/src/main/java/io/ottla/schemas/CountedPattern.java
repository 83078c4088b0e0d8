package io.ottla.schemas;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A regular expression in Java's syntax whose backtracking is counted. The text counts each character that is read. A match can also
 * backtrack without reading, so every choice in the pattern is followed by an empty look-ahead, which asks the text for its length.
 */
public final class CountedPattern {
    private static final String ASKS_LENGTH = "(?=)";
    private static final Pattern TOKEN = Pattern.compile(
            "\\\\Q.*?(?:\\\\E|\\z)|\\\\[pPxNb]\\{[^}]*+}|\\\\c?.|\\(\\?|(?<open>\\[\\^?+]?+)"
                    + "|(?<choice>\\||(?:[?*+]|\\{\\d++(?:,\\d*+)?+})[?+]?+)|.",
            Pattern.DOTALL);

    private static final Pattern LEAST_REPETITIONS = Pattern.compile("(?<!\\\\u)\\{0*(\\d{1,10})");
    private static final int REPETITIONS_PER_STEP = 16;

    private final Pattern pattern;
    private final long repetitions;

    /** Throws {@link PatternSyntaxException} for the expression as it was given. */
    public CountedPattern(String regex) {
        pattern = withCountedChoices(Pattern.compile(regex));
        repetitions = mostRepetitions(regex);
    }

    /** The most repetitions that one quantifier demands. An engine makes those of an empty group without a look at the text. */
    public static long mostRepetitions(String regex) {
        return LEAST_REPETITIONS
                .matcher(regex)
                .results()
                .mapToLong(least -> Long.parseLong(least.group(1)))
                .max()
                .orElse(0);
    }

    /** The flag {@code x} allows white space within a quantifier, so that its end is not found. Such a pattern stays as it is. */
    private static Pattern withCountedChoices(Pattern plain) {
        StringBuilder counted = new StringBuilder();
        int openClasses = 0;
        for (Matcher token = TOKEN.matcher(plain.pattern()); token.find(); ) {
            counted.append(token.group());
            if (token.group("open") != null) {
                openClasses++;
            } else if (openClasses > 0) {
                openClasses -= token.group().equals("]") ? 1 : 0;
            } else if (token.group("choice") != null) {
                counted.append(ASKS_LENGTH);
            }
        }
        try {
            return Pattern.compile(counted.toString());
        } catch (PatternSyntaxException unusual) {
            return plain;
        }
    }

    /** Whether a part of the text matches. */
    public boolean isIn(String text, Steps steps) {
        return matcher(text, steps).find();
    }

    /** Whether the whole text matches. */
    public boolean isAllOf(String text, Steps steps) {
        return matcher(text, steps).matches();
    }

    private Matcher matcher(String text, Steps steps) {
        return pattern.matcher(new CountedText(text, steps, 1 + repetitions / REPETITIONS_PER_STEP))
                .useTransparentBounds(true);
    }

    private record CountedText(String text, Steps steps, long stepsOfChoice) implements CharSequence {
        @Override
        public int length() {
            steps.take(stepsOfChoice);
            return text.length();
        }

        @Override
        public char charAt(int index) {
            steps.take(1);
            return text.charAt(index);
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
