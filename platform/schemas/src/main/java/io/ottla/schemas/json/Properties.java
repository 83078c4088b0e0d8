package io.ottla.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.ottla.text.RegexSize;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Finds the schema that applies to a property name. */
final class Properties {
    /** The plain characters behind an anchor, but for one that a quantifier follows. */
    private static final Pattern START = Pattern.compile("\\^([\\w:/@ -]*?)(?:.[?*{]|[^\\w:/@ -]|$)");

    private Properties() {}

    /** Its own with those of all patterns that match, else that of all others. */
    static SchemaView of(SchemaView schema, String name) {
        List<JsonNode> named = named(schema, name);
        return named.isEmpty() ? schema.child("additionalProperties") : schema.combining("allOf", named);
    }

    static List<JsonNode> named(SchemaView schema, String name) {
        Stream<JsonNode> matching = schema.get("patternProperties")
                .propertyStream()
                .filter(pattern -> matches(pattern.getKey(), name))
                .map(Map.Entry::getValue);
        return Stream.concat(Stream.ofNullable(schema.get("properties").get(name)), matching)
                .toList();
    }

    /** The schema that applies to all property names that match a pattern. */
    static SchemaView ofPattern(SchemaView schema, String pattern) {
        JsonNode own = schema.get("patternProperties").get(pattern);
        return own == null ? schema.child("additionalProperties") : schema.with(own);
    }

    /** False only if both patterns are anchored at starts that no name shares. */
    static boolean mayOverlap(String pattern, String other) {
        String start = startOf(pattern);
        String otherStart = startOf(other);
        return start.startsWith(otherStart) || otherStart.startsWith(start);
    }

    private static String startOf(String pattern) {
        Matcher start = START.matcher(pattern);
        return !pattern.contains("|") && start.lookingAt() ? Objects.requireNonNull(start.group(1)) : "";
    }

    /** Whether {@link #matches} can read the pattern. */
    static boolean canMatch(String pattern) {
        return matches(pattern + "|", "");
    }

    /** In time linear to the name. What that engine cannot read, such as a look behind, is taken not to match. */
    static boolean matches(String pattern, String name) {
        try {
            return RegexSize.fault(pattern).isEmpty()
                    && Pattern.compile(pattern).matcher(name).find();
        } catch (PatternSyntaxException e) {
            return false;
        }
    }
}
