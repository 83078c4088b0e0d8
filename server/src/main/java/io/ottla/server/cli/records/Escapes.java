package io.ottla.server.cli.records;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The backslash escapes of separators and output formats. */
final class Escapes {
    private static final String CODES = "ntr0\\";
    private static final String CHARACTERS = "\n\t\r\0\\";
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:x[0-7]\\p{XDigit}|.)");

    private Escapes() {}

    /** The character that a backslash and this code stand for. */
    static Optional<Character> of(char code) {
        int index = CODES.indexOf(code);
        return index < 0 ? Optional.empty() : Optional.of(CHARACTERS.charAt(index));
    }

    /** Replaces the escapes in a text, including hexadecimal ASCII codes. Other backslashes stay. */
    static String expand(String text) {
        return ESCAPE.matcher(text).replaceAll(match -> Matcher.quoteReplacement(meaning(match.group())));
    }

    private static String meaning(String escape) {
        return escape.length() == 4
                ? Character.toString(Integer.parseInt(escape.substring(2), 16))
                : of(escape.charAt(1)).map(Object::toString).orElse(escape);
    }
}
