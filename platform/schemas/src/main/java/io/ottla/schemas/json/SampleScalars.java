package io.ottla.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.ottla.schemas.JsonText;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Proposes numbers and strings for the {@link Sampler}. A variant above 0 asks for values beyond so many others. */
final class SampleScalars {
    static final int MAX_PATTERN = 1_000;

    private static final int MAX_LENGTH = 10_000;
    private static final int MAX_DIGITS = 400;
    private static final Map<String, String> BY_FORMAT = Map.of(
            "date", "1970-01-01",
            "date-time", "1970-01-01T00:00:00Z",
            "time", "00:00:00Z",
            "duration", "PT0S",
            "uuid", "00000000-0000-0000-0000-000000000000",
            "email", "name@example.com",
            "hostname", "example.com",
            "ipv4", "192.0.2.1",
            "ipv6", "2001:db8::1",
            "uri", "https://example.com/");
    private static final String ALPHABET =
            "a0A123456789bcdefghijklmnopqrstuvwxyzBCDEFGHIJKLMNOPQRSTUVWXYZ_-./:@+ !\"#$%&'()*,;<=>?[\\]^`{|}~é\t\n";

    /** A group's start, or an atom or a group's end with its quantifier. */
    private static final Pattern TOKEN = Pattern.compile(
            "(?<open>\\((?:\\?(?:<?[=!]|:|<\\w++>))?)|(?<atom>\\[(?:\\\\.|[^\\]])*+]|\\\\[pP]\\{\\w++}|\\\\u\\w{4}|\\\\x\\w{2}|\\\\?.)"
                    + "(?:(?<sign>[?*+])\\??|\\{(?<least>\\d{1,4})(?<range>,(?<most>\\d{1,4})?)?}\\??)?",
            Pattern.DOTALL);

    private SampleScalars() {}

    /** The greatest of the least counts, within what a sample can have. */
    static int least(List<SchemaView> parts, String keyword) {
        return (int) Math.min(
                MAX_LENGTH,
                Sampler.all(parts, keyword)
                        .mapToDouble(JsonNode::doubleValue)
                        .max()
                        .orElse(0));
    }

    /** Multiples of a step within the bounds, from the one that is nearest to the lower bound or to 0. */
    static Stream<JsonNode> numbers(List<SchemaView> parts, boolean whole, int variant) {
        Optional<Bound> lower = bound(parts, true);
        Optional<Bound> upper = bound(parts, false);
        BigDecimal step = Sampler.all(parts, "multipleOf")
                .map(JsonNode::decimalValue)
                .filter(SampleScalars::isModerate)
                .distinct()
                .limit(3)
                .reduce(BigDecimal::multiply)
                .orElse(
                        whole
                                ? BigDecimal.ONE
                                : lower.flatMap(low ->
                                                upper.map(high -> high.value().subtract(low.value())))
                                        .filter(width -> width.signum() > 0)
                                        .orElse(BigDecimal.ONE)
                                        .min(BigDecimal.ONE)
                                        .multiply(new BigDecimal("0.25")));
        BigDecimal start = lower.or(() -> upper.filter(high -> high.value().signum() < 0))
                .map(Bound::value)
                .orElse(BigDecimal.ZERO);
        BigDecimal first = start.divide(step, 0, RoundingMode.FLOOR).multiply(step);
        return Stream.concat(
                        IntStream.rangeClosed(variant, variant + 10)
                                .mapToObj(count -> Stream.of(count, -count - 1))
                                .flatMap(both -> both)
                                .map(count -> first.add(step.multiply(BigDecimal.valueOf(count)))),
                        Stream.of(start))
                .filter(number -> Stream.concat(lower.stream(), upper.stream())
                        .noneMatch(bound -> bound.isTighter(new Bound(number, false, bound.lower()))))
                .map(number -> JsonText.parse(number.stripTrailingZeros().toPlainString()))
                .filter(number -> !whole || number.isIntegralNumber());
    }

    private static Optional<Bound> bound(List<SchemaView> parts, boolean lower) {
        return Bound.tightest(parts.stream().flatMap(part -> Bound.of(part, lower).stream()))
                .filter(bound -> isModerate(bound.value()));
    }

    private static boolean isModerate(BigDecimal number) {
        return Math.abs((long) number.scale()) + number.precision() < MAX_DIGITS;
    }

    static Stream<JsonNode> strings(List<SchemaView> parts, int variant) {
        int least = least(parts, "minLength");
        Stream<String> formatted = Sampler.all(parts, "format")
                .map(format -> BY_FORMAT.get(format.asText().replace("idn-", "").replace("iri", "uri")))
                .filter(Objects::nonNull);
        Stream<String> matching = Sampler.all(parts, "pattern")
                .flatMap(pattern -> IntStream.of(variant, variant + 1, least / 2, least - 1, least)
                        .mapToObj(more -> matching(pattern.asText(), Math.max(0, more)))
                        .flatMap(text -> Stream.of(text, text + "a".repeat(Math.max(0, least - text.length())))));
        Stream<String> plain =
                Stream.of("a".repeat(least), "a".repeat(least + 1), "b".repeat(Math.max(0, least - 1)) + variant);
        return Stream.of(formatted, matching, plain)
                .flatMap(texts -> texts)
                .distinct()
                .map(TextNode::valueOf);
    }

    /** A text for a regular expression: the first of each choice, and up to {@code more} repetitions beyond the least. */
    static String matching(String pattern, int more) {
        StringBuilder text = new StringBuilder();
        // For each open group: where its text begins, where its first choice ends, and whether it only looks around.
        Deque<int[]> groups = new ArrayDeque<>(List.of(new int[] {0, -1, 0}));
        Matcher token = TOKEN.matcher(pattern.substring(0, Math.min(pattern.length(), MAX_PATTERN)));
        while (token.find() && text.length() < MAX_LENGTH) {
            String atom = token.group("atom");
            if (atom == null) {
                groups.push(new int[] {text.length(), -1, token.group().matches(".*[=!]") ? 1 : 0});
            } else if (atom.equals("|")) {
                groups.element()[1] = groups.element()[1] < 0 ? text.length() : groups.element()[1];
            } else if (atom.equals(")") && groups.size() > 1) {
                int[] group = groups.pop();
                String inner = group[2] > 0 ? "" : text.substring(group[0], group[1] < 0 ? text.length() : group[1]);
                text.setLength(group[0]);
                text.append(inner.repeat(Math.min(repetitions(token, more), MAX_LENGTH / (inner.length() + 1))));
            } else {
                text.append(character(atom).repeat(repetitions(token, more)));
            }
        }
        return groups.getLast()[1] < 0 ? text.toString() : text.substring(0, groups.getLast()[1]);
    }

    private static int repetitions(Matcher token, int more) {
        if (token.group("least") != null) {
            int least = Integer.parseInt(token.group("least"));
            int most = token.group("most") != null
                    ? Integer.parseInt(token.group("most"))
                    : token.group("range") != null ? MAX_LENGTH : least;
            return Math.min(most, least + more);
        }
        return switch (Objects.toString(token.group("sign"), "")) {
            case "?" -> Math.min(1, more);
            case "*" -> more;
            case "+" -> 1 + more;
            default -> 1;
        };
    }

    private static String character(String atom) {
        if (atom.length() == 1 && !"^$.".contains(atom)) {
            return atom;
        }
        try {
            Pattern one = Pattern.compile(atom);
            return ALPHABET.chars()
                    .mapToObj(Character::toString)
                    .filter(one.asMatchPredicate())
                    .findFirst()
                    .orElse("");
        } catch (PatternSyntaxException unknown) {
            return "";
        }
    }
}
