package io.ottla.records.codec;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A regular expression in Java's syntax whose backtracking is counted. The text counts each character that is read. A match can also
 * backtrack without reading, so every choice in the pattern is followed by an empty look-ahead, which asks the text for its length.
 */
final class CountedPattern {
    private static final String ASKS_LENGTH = "(?=)";
    private static final Pattern TOKEN = Pattern.compile(
            "\\\\Q.*?(?:\\\\E|\\z)|\\\\[pPxNb]\\{[^}]*+}|\\\\c?.|\\(\\?|(?<open>\\[\\^?+]?+)"
                    + "|(?<choice>\\||(?:[?*+]|\\{\\d++(?:,\\d*+)?+})[?+]?+)|.",
            Pattern.DOTALL);

    private final Pattern pattern;

    /** Throws {@link PatternSyntaxException} for the expression as it was given. */
    CountedPattern(String regex) {
        pattern = withCountedChoices(Pattern.compile(regex));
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
    boolean isIn(String text, Steps steps) {
        return pattern.matcher(new CountedText(text, steps))
                .useTransparentBounds(true)
                .find();
    }

    /** Whether the whole text matches. */
    boolean isAllOf(String text, Steps steps) {
        return pattern.matcher(new CountedText(text, steps))
                .useTransparentBounds(true)
                .matches();
    }

    private record CountedText(String text, Steps steps) implements CharSequence {
        @Override
        public int length() {
            steps.take(1);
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
