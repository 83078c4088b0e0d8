package io.ottla.records.search;

import io.ottla.records.codec.JsonData;
import io.ottla.schemas.UnfitData;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads conditions that are joined by "and" and "or", from left to right. Its time grows only with the text's length (safety rule X1). */
final class ConditionParser {
    private static final List<String> OPERATORS = List.of("==", "!=", "<=", ">=", "=", "<", ">", "~");
    private static final List<String> JOINS = List.of("and", "&&");

    /** An "or" that no field and operator follow is part of a value. */
    private static final Pattern OR = Pattern.compile(
            "(?i:or|\\|\\|)(?=\\s++(?:\"(?:[^\"\\\\]|\\\\.)*+\"|'[^']*+'|[^\\s=<>~!\"'])++\\s*+(?:[=<>~]|!=))");

    private static final Set<String> PARTS = Set.of("key", "value", "headers");
    private static final String SPACES = " \t\n\013\f\r";
    private static final String QUOTES = "\"'";
    private static final String COMPARISONS = "=<>~";

    private final String text;
    /** Where the current condition begins. */
    private int start;

    private int at;
    private boolean passedOr;

    private ConditionParser(String text) {
        this.text = text;
    }

    /**
     * The alternatives, each with the conditions that must all hold. Throws {@link UnfitData} that quotes the text from the first
     * malformed condition on.
     */
    static List<List<Condition>> parse(String text) {
        ConditionParser parser = new ConditionParser(text);
        List<List<Condition>> alternatives = new ArrayList<>(List.of(new ArrayList<>()));
        boolean bracketed = false;
        while (parser.at < text.length()) {
            parser.skipSpaces();
            bracketed |= parser.isAt("(");
            alternatives.get(alternatives.size() - 1).add(parser.condition());
            if (parser.passedOr) {
                alternatives.add(new ArrayList<>());
            }
        }
        if (bracketed && alternatives.size() > 1) {
            throw new UnfitData(
                    "conditions take no parentheses; 'and' binds first, so write a = 1 and c = 3 or b = 2 and c = 3");
        }
        return alternatives;
    }

    private Condition condition() {
        start = at;
        passedOr = false;
        skipSpaces();
        List<String> steps = field();
        skipSpaces();
        String operator = OPERATORS.stream()
                .filter(one -> text.startsWith(one, at))
                .findFirst()
                .orElseThrow(this::malformed);
        at += operator.length();
        skipSpaces();
        boolean quoted = isAt(QUOTES);
        String value = quoted ? quoted() : bare();
        require(!quoted || passesEnd());
        boolean rooted = !steps.isEmpty() && PARTS.contains(steps.get(0));
        return Condition.of(
                rooted ? steps.get(0) : "value",
                steps.subList(rooted ? 1 : 0, steps.size()),
                operator,
                new Operand(value, quoted, operator.startsWith("<") || operator.startsWith(">")));
    }

    /** The names and indexes in a path such as {@code $.items[0]."a.b"}. */
    private List<String> field() {
        int first = at;
        at += isAt("$") ? 1 : 0;
        List<String> steps = new ArrayList<>();
        while (isInField()) {
            if (isAt(".[]")) {
                at++;
            } else {
                steps.add(isAt(QUOTES) ? quoted() : name());
            }
        }
        require(at > first);
        return steps;
    }

    /** Quotes within a name belong to it. */
    private String name() {
        int first = at;
        while (isInField() && !isAt(".[]")) {
            at = isAt(QUOTES) ? endOfQuotes() : at + 1;
        }
        return text.substring(first, at);
    }

    private boolean isInField() {
        return at < text.length() && !isAt(SPACES) && !isAt(COMPARISONS) && !isAt("!");
    }

    /** Double quotes have JSON's escapes, and single quotes have none. */
    private String quoted() {
        int first = at;
        at = endOfQuotes();
        return text.charAt(first) == '"'
                ? JsonData.require(text.substring(first, at)).asText()
                : text.substring(first + 1, at - 1);
    }

    private int endOfQuotes() {
        char quote = text.charAt(at);
        int end = at + 1;
        while (end < text.length() && text.charAt(end) != quote) {
            end += quote == '"' && text.charAt(end) == '\\' ? 2 : 1;
        }
        require(end < text.length());
        return end + 1;
    }

    /**
     * A value without quotes, and the "and" behind it. Its first word may hold anything, as a URL does. A comparison after a space,
     * a comma or a semicolon is a condition that was joined in another way.
     */
    private String bare() {
        require(at < text.length() && !isAt("=<>"));
        int first = at;
        int end;
        boolean inFirstWord = true;
        boolean compared = false;
        do {
            require(!isJoin() || at == first || !isOneOf(at - 1, SPACES) || !endsAfterJoin());
            inFirstWord &= !isAt(",;");
            compared |= !inFirstWord && isAt(COMPARISONS);
            end = ++at;
            inFirstWord &= !isAt(SPACES);
        } while (!passesEnd());
        require(!compared);
        return text.substring(first, end);
    }

    /** Passes spaces, and an "and" or an "or" that another condition follows. Returns whether the condition ends there. */
    private boolean passesEnd() {
        int first = at;
        skipSpaces();
        if (at == text.length()) {
            return true;
        }
        Matcher or = OR.matcher(text).region(at, text.length());
        if (at > first && or.lookingAt()) {
            at = or.end();
            passedOr = true;
            return true;
        }
        if (at == first || !isJoin() || endsAfterJoin()) {
            return false;
        }
        at += joinLength();
        return true;
    }

    private boolean isJoin() {
        int end = at + joinLength();
        return end > at && (end == text.length() || isOneOf(end, SPACES));
    }

    private int joinLength() {
        for (String join : JOINS) {
            if (text.regionMatches(true, at, join, 0, join.length())) {
                return join.length();
            }
        }
        return 0;
    }

    private boolean endsAfterJoin() {
        int next = at + joinLength();
        while (isOneOf(next, SPACES)) {
            next++;
        }
        return next == text.length();
    }

    private void skipSpaces() {
        while (isAt(SPACES)) {
            at++;
        }
    }

    private boolean isAt(String chars) {
        return isOneOf(at, chars);
    }

    private boolean isOneOf(int index, String chars) {
        return index < text.length() && chars.indexOf(text.charAt(index)) >= 0;
    }

    private void require(boolean wellFormed) {
        if (!wellFormed) {
            throw malformed();
        }
    }

    private UnfitData malformed() {
        return new UnfitData("'" + text.substring(start).strip()
                + "' is no condition; write FIELD OPERATOR VALUE, such as customer.id = 5,"
                + " with one of = != < <= > >= ~, and join conditions with 'and' or 'or'");
    }
}
