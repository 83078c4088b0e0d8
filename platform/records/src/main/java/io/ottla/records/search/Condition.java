package io.ottla.records.search;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.records.codec.JsonData;
import io.ottla.records.codec.UnfitData;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A comparison of a field with a value, such as {@code customer.city = "Köln"} or {@code headers.attempt > 2}. */
record Condition(String part, List<String> path, String operator, Operand wanted) {
    private static final String STRING = "\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^']*+'";
    private static final Pattern ONE = Pattern.compile(
            "\\s*+((?:" + STRING + "|[^\\s=!<>~\"'])++)\\s*+(==?|!=|<=?|>=?|~)\\s*+(?:(" + STRING
                    + ")|([^\\s=<>\"'](?:.*?\\S)??))\\s*+(?:$|(?<=\\s)(?i:and|&&)\\s++(?!$))",
            Pattern.DOTALL);
    private static final Pattern MISJOINED = Pattern.compile("^[^\\s,;]*+[^=<>~]++[=<>~]|\\s(?i:and|&&)$");
    private static final Pattern UNDERSCORE = Pattern.compile("_+(.)");
    private static final int MAX_LISTED = 12;
    private static final Pattern STEP = Pattern.compile(STRING + "|[^.\\[\\]]+");
    private static final Set<String> PARTS = Set.of("key", "value", "headers");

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
                new Operand(
                        quoted == null ? Objects.requireNonNull(bare) : unquoted(quoted),
                        quoted != null,
                        operator.matches("[<>].*")));
    }

    private static String unquoted(String text) {
        if (text.startsWith("\"")) {
            return JsonData.require(text).asText();
        }
        return text.startsWith("'") ? text.substring(1, text.length() - 1) : text;
    }

    /** A list holds if one of its items does. A field that is absent counts as null. */
    boolean holdsFor(JsonNode root) {
        List<String> steps = stepsIn(root);
        return operator.equals("!=") ? !any(root, steps, this::isEqual) : any(root, steps, this::compares);
    }

    /** What the data has in place of the field; empty if it has the field. */
    Optional<String> absenceIn(JsonNode root) {
        List<String> steps = stepsIn(root);
        if (any(root, steps, field -> !field.isMissingNode())) {
            return Optional.empty();
        }
        Set<String> names = new LinkedHashSet<>();
        for (int length = steps.size() - 1; length >= 0 && names.isEmpty(); length--) {
            any(root, steps.subList(0, length), parent -> {
                parent.propertyStream().limit(MAX_LISTED).forEach(member -> names.add(member.getKey()));
                return parent.isObject();
            });
        }
        return Optional.of("No record that was read has " + part + "." + String.join(".", path)
                + (names.isEmpty() ? "" : "; one has " + String.join(", ", names) + " there") + ".");
    }

    /** The name of a header may have dots. */
    private List<String> stepsIn(JsonNode root) {
        return part.equals("headers") && root.has(String.join(".", path)) ? List.of(String.join(".", path)) : path;
    }

    private static boolean any(JsonNode node, List<String> steps, Predicate<JsonNode> test) {
        boolean indexed = node.isArray() && !steps.isEmpty() && steps.get(0).matches("\\d{1,9}");
        if (node.isArray() && !indexed) {
            return node.valueStream().anyMatch(item -> any(item, steps, test));
        }
        if (steps.isEmpty() || node.isMissingNode()) {
            return test.test(node);
        }
        return any(
                indexed ? node.path(Integer.parseInt(steps.get(0))) : member(node, steps.get(0)),
                steps.subList(1, steps.size()),
                test);
    }

    /** Protobuf's JSON has the names of the schema in camel case. */
    private static JsonNode member(JsonNode node, String name) {
        return node.has(name) || name.indexOf('_') < 0
                ? node.path(name)
                : node.path(UNDERSCORE
                        .matcher(name)
                        .replaceAll(
                                next -> Matcher.quoteReplacement(next.group(1).toUpperCase(Locale.ROOT))));
    }

    private boolean compares(JsonNode field) {
        if (operator.startsWith("=")) {
            return isEqual(field);
        }
        if (field.isNull() || field.isMissingNode()) {
            return false;
        }
        if (operator.equals("~")) {
            return wanted.isPartOf(field);
        }
        return wanted.orderOf(field).stream()
                .anyMatch(order -> order == 0 ? operator.endsWith("=") : (order < 0) == operator.startsWith("<"));
    }

    private boolean isEqual(JsonNode field) {
        return (field.isNull() || field.isMissingNode())
                ? wanted.isNull()
                : wanted.orderOf(field).equals(OptionalInt.of(0));
    }
}
