package io.ottla.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.schemas.JsonText;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Flattens a writer schema into alternatives without top-level choices: {@code anyOf} and {@code oneOf} are split, and
 * {@code allOf} is merged. A merged schema may be wider than its parts together, so it keeps those for a second look.
 *
 * <p>It serves one comparison, and gives the same objects for the same schema, so that a recursion is recognised.
 */
final class Alternatives {
    static final List<String> CHOICES = List.of("anyOf", "oneOf");
    static final Set<String> TAKEN_APART = Set.of("allOf", "anyOf", "oneOf");

    /** Keywords that mean something only together. */
    private static final List<Set<String>> GROUPS = List.of(
            Set.of("if", "then", "else"),
            Set.of("unevaluatedProperties", "unevaluatedItems", Unevaluated.ORIGIN),
            Set.of("minimum", "exclusiveMinimum"),
            Set.of("maximum", "exclusiveMaximum"),
            Set.of("items", "prefixItems", "additionalItems"),
            Set.of("contains", "minContains", "maxContains"));

    /** Two choices that would multiply to more stay apart. */
    private static final int LARGEST_PRODUCT = 64;

    private final ComparisonProgress progress;
    private final IdentityHashMap<JsonNode, List<SchemaView>> known = new IdentityHashMap<>();
    private int depth;

    Alternatives(ComparisonProgress progress) {
        this.progress = progress;
    }

    List<SchemaView> of(SchemaView referring) {
        SchemaView writer = progress.followed(referring);
        if (TAKEN_APART.stream().noneMatch(writer::has)) {
            return writer.acceptsNothing() ? List.of() : List.of(writer);
        }
        List<SchemaView> result = known.get(writer.node());
        if (result == null) {
            // A schema that is its own part says nothing there.
            known.put(writer.node(), List.of(writer.with(BooleanNode.TRUE)));
            result = progress.spend(1, ++depth) ? takenApart(writer) : List.of();
            depth--;
            known.put(writer.node(), result);
        }
        return result;
    }

    private List<SchemaView> takenApart(SchemaView writer) {
        List<SchemaView> result = List.of(writer.with(Unevaluated.withOrigin(writer.without(TAKEN_APART), writer)));
        for (SchemaView part : writer.children("allOf")) {
            result = combined(result, of(part), part);
        }
        for (String choice : CHOICES) {
            if (writer.has(choice)) {
                List<SchemaView> branches = new ArrayList<>();
                for (SchemaView branch : writer.children(choice)) {
                    List<SchemaView> more = of(branch);
                    branches.addAll(progress.spend(more.size(), depth) ? more : List.of());
                }
                if (choice.equals("oneOf")) {
                    branches.replaceAll(branch -> branch.within(List.of(writer.get(choice))));
                }
                result = combined(result, branches, writer.only(choice));
            }
        }
        return result;
    }

    /** {@code right} are the alternatives of {@code whole}. */
    private List<SchemaView> combined(List<SchemaView> left, List<SchemaView> right, SchemaView whole) {
        boolean tooMany = left.size() > 1 && right.size() > 1 && (long) left.size() * right.size() > LARGEST_PRODUCT;
        List<SchemaView> result = new ArrayList<>();
        for (SchemaView one : left) {
            if (tooMany) {
                result.add(one.madeOf(Stream.concat(partsOf(one), Stream.of(whole))));
            } else {
                right.forEach(other -> result.add(combined(one, other)));
            }
        }
        return progress.spend(result.size(), depth) ? result : List.of();
    }

    private static SchemaView combined(SchemaView left, SchemaView right) {
        if (demandsNothing(right)) {
            return left.within(right.exclusive());
        }
        if (demandsNothing(left)) {
            return right.within(left.exclusive());
        }
        ObjectNode both = Unevaluated.withOrigin(left.without(Set.of()), left);
        // What closes one part does not know the properties of the other.
        ObjectNode added = Unevaluated.withOrigin(right.without(Set.of()), right);
        added.properties().stream()
                .filter(member -> !splitsAGroup(left, member.getKey()))
                .forEach(member -> add(both, member.getKey(), member.getValue()));
        if (hasOneItemSchema(left) && hasOneItemSchema(right)) {
            addSchema(both, "items", right.get("items"));
        }
        return left.with(both)
                .madeOf(Stream.concat(partsOf(left), partsOf(right)))
                .within(left.exclusive())
                .within(right.exclusive());
    }

    private static boolean demandsNothing(SchemaView schema) {
        return schema.parts().isEmpty() && !schema.hasAssertions();
    }

    private static Stream<SchemaView> partsOf(SchemaView schema) {
        return schema.parts().isEmpty() ? Stream.of(schema) : schema.parts().stream();
    }

    private static boolean splitsAGroup(SchemaView left, String keyword) {
        return GROUPS.stream()
                .anyMatch(group -> group.contains(keyword) && group.stream().anyMatch(left::has));
    }

    private static boolean hasOneItemSchema(SchemaView schema) {
        return schema.get("items").isObject() && !schema.has("prefixItems");
    }

    private static void add(ObjectNode both, String keyword, JsonNode value) {
        JsonNode present = both.get(keyword);
        if (present == null || keyword.equals("additionalProperties")) {
            addSchema(both, keyword, value);
        } else if (keyword.equals("required") && present.isArray()) {
            ArrayNode names = JsonText.array();
            present.forEach(names::add);
            value.forEach(names::add);
            both.set(keyword, names);
        } else if ((keyword.equals("properties") || keyword.equals("patternProperties")) && present.isObject()) {
            ObjectNode properties = JsonText.object();
            present.properties().forEach(property -> properties.set(property.getKey(), property.getValue()));
            value.properties().forEach(property -> addSchema(properties, property.getKey(), property.getValue()));
            both.set(keyword, properties);
        }
    }

    private static void addSchema(ObjectNode holder, String name, JsonNode schema) {
        JsonNode present = holder.get(name);
        if (present == null || schema.equals(BooleanNode.FALSE)) {
            holder.set(name, schema);
        } else if (!present.equals(schema) && !present.equals(BooleanNode.FALSE)) {
            ObjectNode both = JsonText.object();
            both.putArray("allOf").add(present).add(schema);
            holder.set(name, both);
        }
    }
}
