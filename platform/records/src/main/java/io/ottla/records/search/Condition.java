package io.ottla.records.search;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.records.codec.JsonData;
import io.ottla.records.codec.UnfitData;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A comparison of a field with a value, such as {@code customer.city = "Köln"} or {@code headers.attempt > 2}. */
record Condition(String part, List<String> path, String operator, String wanted, boolean quoted) {
    private static final String STRING = "\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^']*+'";
    private static final Pattern ONE = Pattern.compile(
            "\\s*+((?:" + STRING + "|[^\\s=!<>~\"'])++)\\s*+(==?|!=|<=?|>=?|~)\\s*+(?:(" + STRING
                    + ")|([^\\s=<>\"'].*?))\\s*(?:$|(?<=\\s)(?:and|AND|&&)\\s++(?!$))",
            Pattern.DOTALL);
    private static final Pattern MISJOINED = Pattern.compile("\\s(?:(?:or|OR|\\|\\|)\\s.*[=<>~]|(?:and|AND|&&)$)");
    private static final Pattern STEP = Pattern.compile(STRING + "|[^.\\[\\]]+");
    private static final Set<String> PARTS = Set.of("key", "value", "headers");
    private static final Pattern NUMBER = Pattern.compile("[-+]?\\d{1,100}(\\.\\d{1,100})?([eE][-+]?\\d{1,4})?");

    /** Conditions that are joined by "and". */
    static List<Condition> parseAll(String text) {
        List<Condition> all = new ArrayList<>();
        Matcher one = ONE.matcher(text);
        for (int at = 0; at < text.length(); at = one.end()) {
            if (!one.region(at, text.length()).lookingAt()
                    || (one.group(4) != null && MISJOINED.matcher(one.group(4)).find())) {
                throw new UnfitData("'" + text.substring(at).strip()
                        + "' is no condition; write FIELD OPERATOR VALUE, such as customer.id = 5,"
                        + " with one of = != < <= > >= ~, and join conditions with 'and'");
            }
            all.add(of(one.group(1), one.group(2), one.group(3), one.group(4)));
        }
        return all;
    }

    private static Condition of(String field, String operator, @Nullable String quoted, @Nullable String bare) {
        List<String> steps = STEP.matcher(field.replaceFirst("^\\$", ""))
                .results()
                .map(step -> unquoted(step.group()))
                .toList();
        boolean rooted = !steps.isEmpty() && PARTS.contains(steps.get(0));
        return new Condition(
                rooted ? steps.get(0) : "value",
                steps.subList(rooted ? 1 : 0, steps.size()),
                operator,
                quoted == null ? Objects.requireNonNull(bare) : unquoted(quoted),
                quoted != null);
    }

    private static String unquoted(String text) {
        if (text.startsWith("\"")) {
            return JsonData.require(text).asText();
        }
        return text.startsWith("'") ? text.substring(1, text.length() - 1) : text;
    }

    /** A list holds if one of its items does. A field that is absent counts as null. */
    boolean holdsFor(JsonNode root) {
        // The name of a header may have dots.
        List<String> steps =
                part.equals("headers") && root.has(String.join(".", path)) ? List.of(String.join(".", path)) : path;
        return operator.equals("!=") ? !any(root, steps, this::isEqual) : any(root, steps, this::compares);
    }

    private static boolean any(JsonNode node, List<String> steps, Predicate<JsonNode> test) {
        boolean indexed = node.isArray() && !steps.isEmpty() && steps.get(0).matches("\\d{1,9}");
        if (node.isArray() && !indexed) {
            return node.valueStream().anyMatch(item -> any(item, steps, test));
        }
        if (steps.isEmpty()) {
            return test.test(node);
        }
        return any(
                indexed ? node.path(Integer.parseInt(steps.get(0))) : node.path(steps.get(0)),
                steps.subList(1, steps.size()),
                test);
    }

    private boolean compares(JsonNode field) {
        if (operator.startsWith("=")) {
            return isEqual(field);
        }
        if (field.isNull() || field.isMissingNode()) {
            return false;
        }
        if (operator.equals("~")) {
            return text(field).toLowerCase(Locale.ROOT).contains(wanted.toLowerCase(Locale.ROOT));
        }
        if (isNumber() && !NUMBER.matcher(text(field)).matches()) {
            return false;
        }
        int order = order(field);
        return (order == 0 && operator.endsWith("=")) || (operator.startsWith("<") ? order < 0 : order > 0);
    }

    private boolean isEqual(JsonNode field) {
        return (field.isNull() || field.isMissingNode()) ? (!quoted && wanted.equals("null")) : order(field) == 0;
    }

    /** Numbers compare by size, also in strings, as Protobuf has its longs. Timestamps compare by time. */
    private int order(JsonNode field) {
        String text = text(field);
        if (isNumber() && NUMBER.matcher(text).matches()) {
            return new BigDecimal(text).compareTo(new BigDecimal(wanted));
        }
        return instant(wanted)
                .flatMap(time -> instant(text).map(own -> own.compareTo(time)))
                .orElseGet(() -> text.compareTo(wanted));
    }

    private boolean isNumber() {
        return !quoted && NUMBER.matcher(wanted).matches();
    }

    private static Optional<Instant> instant(String text) {
        try {
            return text.indexOf('T') == 10
                    ? Optional.of(OffsetDateTime.parse(text).toInstant())
                    : Optional.empty();
        } catch (DateTimeException otherText) {
            return Optional.empty();
        }
    }

    private static String text(JsonNode field) {
        return field.isTextual() ? field.asText() : JsonData.text(field);
    }
}
