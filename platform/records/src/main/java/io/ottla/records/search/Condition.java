package io.ottla.records.search;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A comparison of a field with a value, such as {@code customer.city = "Köln"} or {@code headers.attempt > 2}. */
record Condition(String part, List<String> path, List<String> camelPath, String operator, Operand wanted) {
    private static final Pattern UNDERSCORE = Pattern.compile("_+(.)");
    private static final Pattern INDEX = Pattern.compile("\\d{1,9}");
    private static final int MAX_LISTED = 12;

    /** Protobuf's JSON has the names of the schema in camel case. */
    static Condition of(String part, List<String> path, String operator, Operand wanted) {
        List<String> camelPath = path.stream()
                .map(name -> UNDERSCORE
                        .matcher(name)
                        .replaceAll(
                                next -> Matcher.quoteReplacement(next.group(1).toUpperCase(Locale.ROOT))))
                .toList();
        return new Condition(part, path, camelPath, operator, wanted);
    }

    /** A list holds if one of its items does. A field that is absent counts as null. */
    boolean holdsFor(JsonNode root) {
        List<String> steps = stepsIn(root);
        return operator.equals("!=") ? !any(root, steps, this::isEqual) : any(root, steps, this::compares);
    }

    /** Whether the field is there, and its order beside the value is unknown although it is asked for. */
    boolean cannotCompare(JsonNode root) {
        boolean ordered = operator.startsWith("<") || operator.startsWith(">");
        return !operator.equals("~")
                && any(
                        root,
                        stepsIn(root),
                        field -> !field.isNull()
                                && !field.isMissingNode()
                                && wanted.orderOf(field).isEmpty()
                                && (ordered || wanted.meetsTimeWithNumber(field)));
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

    /** {@code steps} are those of the path, or its start. */
    private boolean any(JsonNode root, List<String> steps, Predicate<JsonNode> test) {
        return any(root, steps, 0, test);
    }

    private boolean any(JsonNode node, List<String> steps, int at, Predicate<JsonNode> test) {
        boolean indexed = node.isArray()
                && at < steps.size()
                && INDEX.matcher(steps.get(at)).matches();
        if (node.isArray() && !indexed) {
            return node.valueStream().anyMatch(item -> any(item, steps, at, test));
        }
        if (at == steps.size() || node.isMissingNode()) {
            return test.test(node);
        }
        String step = steps.get(at);
        JsonNode next =
                indexed ? node.path(Integer.parseInt(step)) : node.path(node.has(step) ? step : camelPath.get(at));
        return any(next, steps, at + 1, test);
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
