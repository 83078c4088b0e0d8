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

    /**
     * The key, the value or the headers of a record.
     *
     * @param branches members that only name the branch of a union; a path may leave them out
     * @param binary whether it is shown as hex or as a guessed number, and so may have fields that nobody sees
     * @param failed whether decoding it has failed
     */
    record Data(JsonNode root, Set<String> branches, boolean binary, boolean failed) {}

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

    /** Whether nobody can tell if it holds. Only text that is there can be found in data that was not decoded. */
    boolean needsDecoding(Data data) {
        return path.isEmpty()
                ? data.failed() && !operator.equals("~") && !operator.startsWith("=")
                : data.failed() || data.binary();
    }

    /** A list holds if one of its items does. A field that is absent counts as null. */
    boolean holdsFor(Data data) {
        List<String> steps = stepsIn(data);
        return operator.equals("!=") ? !any(data, steps, this::isEqual) : any(data, steps, this::compares);
    }

    /** Whether the field is there, and its order beside the value is unknown although it is asked for. */
    boolean cannotCompare(Data data) {
        boolean ordered = operator.startsWith("<") || operator.startsWith(">");
        return !operator.equals("~")
                && any(
                        data,
                        stepsIn(data),
                        field -> !field.isNull()
                                && !field.isMissingNode()
                                && wanted.orderOf(field).isEmpty()
                                && (ordered || wanted.meetsTimeWithNumber(field)));
    }

    /** Why the condition may be mistyped: the data lacks the field, or a value with an "or". Empty if the data has them. */
    Optional<String> absenceIn(Data data) {
        List<String> steps = stepsIn(data);
        if (path.isEmpty() && !operator.equals("~") && data.root().has(part)) {
            return Optional.of(part + " alone means the whole " + part + ". For its field of that name, write " + part
                    + "." + part + ".");
        }
        if (any(data, steps, field -> !field.isMissingNode())) {
            return wanted.doubt().filter(doubt -> holdsFor(data) == operator.equals("!="));
        }
        Set<String> names = new LinkedHashSet<>();
        for (int length = steps.size() - 1; length >= 0 && names.isEmpty(); length--) {
            any(data, steps.subList(0, length), parent -> {
                parent.propertyStream().limit(MAX_LISTED).forEach(member -> names.add(member.getKey()));
                return parent.isObject();
            });
        }
        return Optional.of("No record that was read has " + part + "." + String.join(".", path)
                + (names.isEmpty() ? "" : "; one has " + String.join(", ", names) + " there") + ".");
    }

    /** The name of a header may have dots. */
    private List<String> stepsIn(Data data) {
        return part.equals("headers") && data.root().has(String.join(".", path))
                ? List.of(String.join(".", path))
                : path;
    }

    /** {@code steps} are those of the path, or its start. */
    private boolean any(Data data, List<String> steps, Predicate<JsonNode> test) {
        return any(data, data.root(), steps, 0, test);
    }

    private boolean any(Data data, JsonNode node, List<String> steps, int at, Predicate<JsonNode> test) {
        if (node.isObject()
                && node.size() == 1
                && data.branches().contains(node.fieldNames().next())
                && (at == steps.size() || !node.has(steps.get(at)))) {
            // The name is a part of the text in which ~ looks.
            return (at == steps.size() && operator.equals("~") && test.test(node))
                    || any(data, node.elements().next(), steps, at, test);
        }
        boolean indexed = node.isArray()
                && at < steps.size()
                && INDEX.matcher(steps.get(at)).matches();
        if (node.isArray() && !indexed) {
            return node.valueStream().anyMatch(item -> any(data, item, steps, at, test));
        }
        if (at == steps.size() || node.isMissingNode()) {
            return test.test(node);
        }
        String step = steps.get(at);
        JsonNode next =
                indexed ? node.path(Integer.parseInt(step)) : node.path(node.has(step) ? step : camelPath.get(at));
        return any(data, next, steps, at + 1, test);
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
