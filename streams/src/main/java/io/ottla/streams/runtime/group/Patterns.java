package io.ottla.streams.runtime.group;

import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes a pattern as a group that can be combined with others. */
final class Patterns {
    private static final Map<Integer, String> LETTERS = Map.of(Pattern.CASE_INSENSITIVE, "i", Pattern.COMMENTS, "x");

    private Patterns() {}

    /** Keeps the flags that matter for topic names, which are one line of ASCII. */
    static String withFlags(Pattern pattern) {
        String flags = LETTERS.entrySet().stream()
                .filter(flag -> (pattern.flags() & flag.getKey()) != 0)
                .map(Map.Entry::getValue)
                .collect(Collectors.joining());
        String text = (pattern.flags() & Pattern.LITERAL) == 0 ? pattern.pattern() : Pattern.quote(pattern.pattern());
        return "(?" + flags + ":" + text + (flags.contains("x") ? "\n)" : ")");
    }
}
