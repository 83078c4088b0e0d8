package io.ottla.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** {@code unevaluatedProperties} and {@code unevaluatedItems}, which apply to the members that no schema beside them evaluates. */
final class Unevaluated {
    /** Where a schema that was taken apart or merged keeps the one in which these keywords stood. */
    static final String ORIGIN = "origin";

    private static final String PROPERTIES = "unevaluatedProperties";
    private static final String ITEMS = "unevaluatedItems";
    private static final String OTHERS = "additionalProperties";
    private static final List<String> DEPENDENT = List.of("dependencies", "dependentSchemas");

    /** The keywords by which another schema may evaluate a member. */
    private static final List<String> APPLICATORS =
            List.of("allOf", "anyOf", "oneOf", "if", "dependencies", "dependentSchemas", "contains");

    private final Comparison comparison;
    private final String keyword;
    private final SchemaView demand;
    private final SchemaView closed;
    private final String path;
    private final Set<Identity> underWay = new HashSet<>();

    private Unevaluated(Comparison comparison, SchemaView reader, SchemaView writer, String keyword, String path) {
        this.closed = writer.with(comparison.progress().spelledOut(writer).without(List.of(PROPERTIES, ITEMS, ORIGIN)));
        this.comparison = comparison;
        this.keyword = keyword;
        this.demand = reader.child(keyword);
        this.path = path;
    }

    /** Notes in a changed copy what its keywords were meant for. */
    static ObjectNode withOrigin(ObjectNode copy, SchemaView original) {
        if (original.has(PROPERTIES) || original.has(ITEMS)) {
            copy.putIfAbsent(ORIGIN, original.node());
        }
        return copy;
    }

    /** Where no other schema applies, they mean {@code additionalProperties} and {@code items}. */
    static SchemaView forReading(SchemaView schema) {
        if ((!schema.has(PROPERTIES) && !schema.has(ITEMS))
                || APPLICATORS.stream().anyMatch(schema::has)) {
            return schema;
        }
        ObjectNode plain = schema.without(List.of());
        plain.putIfAbsent(OTHERS, schema.child(PROPERTIES).node());
        plain.putIfAbsent(
                schema.get("items").isArray() ? "additionalItems" : "items",
                schema.child(ITEMS).node());
        return schema.with(plain);
    }

    /** A schema in plain keywords that accepts at least as much: it names all that a schema beside them may evaluate. */
    static SchemaView forWriting(SchemaView schema, ComparisonProgress progress) {
        if (!schema.has(PROPERTIES) && !schema.has(ITEMS)) {
            return schema;
        }
        // A merged schema holds the one branch of oneOf that applies.
        boolean isChosen = !schema.parts().isEmpty() && schema.parts().stream().noneMatch(Unevaluated::isCombined);
        List<SchemaView> beside = reached(
                origin(schema),
                part -> Stream.of("allOf", "anyOf", isChosen ? "" : "oneOf")
                        .flatMap(choice -> part.children(choice).stream()),
                true);
        progress.glance(beside.size());
        ObjectNode plain = schema.without(List.of());
        if (schema.has(PROPERTIES)
                && !schema.has(OTHERS)
                && beside.stream().skip(1).noneMatch(part -> opens(part, PROPERTIES))) {
            plain.set(OTHERS, schema.get(PROPERTIES));
            // A member may be evaluated by a pattern instead of its name, and the reverse.
            boolean hasPatterns = beside.stream().anyMatch(part -> part.has("patternProperties"));
            for (String map : List.of("properties", "patternProperties")) {
                Map<String, List<JsonNode>> possible = new LinkedHashMap<>();
                beside.forEach(part -> part.get(map)
                        .forEachEntry((name, member) -> possible.computeIfAbsent(
                                        name, _ -> new ArrayList<>(List.of(schema.get(PROPERTIES))))
                                .add(hasPatterns ? BooleanNode.TRUE : member)));
                ObjectNode members = plain.putObject(map);
                possible.forEach((name, schemas) ->
                        members.set(name, schema.combining("anyOf", schemas).node()));
                schema.get(map).forEachEntry(members::set);
            }
        }
        int known = ArrayRules.first(schema).size();
        if (schema.has(ITEMS)
                && beside.stream()
                        .noneMatch(part ->
                                part.has("contains") || ArrayRules.first(part).size() > known)
                && beside.stream().skip(1).noneMatch(part -> opens(part, ITEMS))) {
            plain.putIfAbsent(schema.get("items").isArray() ? "additionalItems" : "items", schema.get(ITEMS));
        }
        return schema.with(plain);
    }

    /** Where other schemas apply, each member that the writer allows must be evaluated by the reader too, or fit its demand. */
    static void compare(Comparison comparison, SchemaView reader, SchemaView writer, String path) {
        if (APPLICATORS.stream().noneMatch(reader::has)) {
            return;
        }
        for (String keyword : comparison.isLenient() ? List.of(ITEMS) : List.of(PROPERTIES, ITEMS)) {
            if (!reader.child(keyword).acceptsEverything()
                    && Types.of(writer).include(keyword.equals(ITEMS) ? "array" : "object")) {
                new Unevaluated(comparison, reader, writer, keyword, path).compare(reader, writer);
            }
        }
    }

    private void compare(SchemaView reader, SchemaView writer) {
        List<SchemaView> holding =
                withBranches(parts(reader.with(reader.without(List.of(keyword)))), writer.with(BooleanNode.TRUE));
        boolean isClosedByIt = writer.has(keyword) && !members(writer).containsKey(OTHERS);
        if (isClosedByIt) {
            compareMembers(holding, origin(writer));
        } else {
            Map<String, SchemaView> members = members(writer);
            members.remove("contains");
            members.putIfAbsent(OTHERS, writer.with(BooleanNode.TRUE));
            members.forEach((member, written) -> compareMember(holding, member, written));
        }
    }

    /** Compares what a schema of the writer evaluates. Whenever that one holds, these of the reader do. */
    private void compareMembers(List<SchemaView> known, SchemaView writer) {
        if (!underWay.add(new Identity(writer.node())) || !comparison.progress().spend(1, underWay.size())) {
            return;
        }
        List<SchemaView> holding = withBranches(known, writer);
        for (SchemaView part : parts(writer)) {
            members(part).forEach((member, written) -> compareMember(holding, member, written));
            if (part.has(keyword)) {
                compareMember(holding, OTHERS, part.child(keyword));
            }
            Alternatives.CHOICES.forEach(
                    choice -> part.children(choice).forEach(branch -> compareMembers(holding, branch)));
            Predicate<SchemaView> sameIf =
                    one -> one.has("if") && comparison.areSame(one.child("if"), part.child("if"));
            for (String side : part.has("if") ? List.of("if", "then", "else") : List.<String>of()) {
                List<String> with = side.equals("else") ? List.of("else") : List.of("if", "then");
                compareMembers(
                        plus(
                                holding,
                                one -> with.stream()
                                        .filter(any -> sameIf.test(one))
                                        .map(one::child)),
                        part.child(side));
            }
            DEPENDENT.forEach(map -> part.get(map)
                    .forEachEntry((name, schema) -> compareMembers(
                            plus(
                                    holding,
                                    one -> DEPENDENT.stream()
                                            .map(own -> one.with(one.get(own).path(name)))),
                            part.with(schema))));
        }
        underWay.remove(new Identity(writer.node()));
    }

    private void compareMember(List<SchemaView> holding, String member, SchemaView written) {
        boolean isEvaluated = !comparison.progress().glance(holding.size())
                || holding.stream().anyMatch(reader -> evaluates(reader, member, written));
        String name = member.substring(member.indexOf('/') + 1);
        boolean isProperty = member.startsWith("properties/");
        if (isEvaluated
                || comparison.accepts(demand, written)
                || (isProperty && comparison.accepts(demand, Properties.of(closed, name)))) {
            return;
        }
        if (isProperty && demand.acceptsNothing()) {
            ObjectRules.reportRemoved(comparison, path + "/properties/" + Keywords.escaped(name));
        } else {
            comparison.report("UNEVALUATED_CHANGED", path + "/" + keyword, "demands what the writing schema did not");
        }
    }

    private boolean evaluates(SchemaView reader, String member, SchemaView written) {
        String[] name = member.split("/", 2);
        return reader.has(keyword)
                || hasRest(reader, keyword)
                || switch (name[0]) {
                    case "properties" -> !Properties.named(reader, name[1]).isEmpty();
                    case "patternProperties" -> reader.get(name[0]).has(name[1]);
                    case "items" -> ArrayRules.first(reader).size() > Integer.parseInt(name[1]);
                    case "contains" -> reader.has("contains") && comparison.accepts(reader.child("contains"), written);
                    default -> false;
                };
    }

    /** The schemas of the members that a schema evaluates by itself. Those that it does not name are under {@link #OTHERS}. */
    private Map<String, SchemaView> members(SchemaView schema) {
        Map<String, SchemaView> members = new LinkedHashMap<>();
        if (keyword.equals(PROPERTIES)) {
            Stream.of("properties", "patternProperties")
                    .forEach(map -> schema.get(map)
                            .forEachEntry((name, member) -> members.put(map + "/" + name, schema.with(member))));
        } else {
            ArrayRules.first(schema).forEach(item -> members.put("items/" + members.size(), item));
            if (schema.has("contains")) {
                members.put("contains", schema.child("contains"));
            }
        }
        if (hasRest(schema, keyword)) {
            members.put(OTHERS, keyword.equals(ITEMS) ? ArrayRules.rest(schema) : schema.child(OTHERS));
        }
        return members;
    }

    /** Adds the branches that hold whenever this part of the writer does. */
    private List<SchemaView> withBranches(List<SchemaView> holding, SchemaView part) {
        SchemaView written = part.combining("allOf", List.of(part.node(), closed.node()));
        List<SchemaView> more = plus(
                holding,
                one -> Alternatives.CHOICES.stream()
                        .flatMap(choice -> one.children(choice).stream())
                        .filter(branch -> comparison.areSame(branch, part) || comparison.accepts(branch, written)));
        return more.size() > holding.size() ? withBranches(more, part) : more;
    }

    private List<SchemaView> plus(List<SchemaView> holding, Function<SchemaView, Stream<SchemaView>> more) {
        if (!comparison.progress().glance(holding.size())) {
            return holding;
        }
        Map<Identity, SchemaView> all = new LinkedHashMap<>();
        Stream.concat(holding.stream(), holding.stream().flatMap(more).flatMap(added -> parts(added).stream()))
                .forEach(one -> all.putIfAbsent(new Identity(one.node()), one));
        return List.copyOf(all.values());
    }

    /** A schema and those that always hold with it. */
    private List<SchemaView> parts(SchemaView schema) {
        List<SchemaView> parts = comparison.progress().isExhausted()
                ? List.of()
                : reached(schema, part -> part.children("allOf").stream(), false);
        comparison.progress().glance(parts.size());
        return parts;
    }

    private static List<SchemaView> reached(
            SchemaView schema, Function<SchemaView, Stream<SchemaView>> inner, boolean conditional) {
        List<SchemaView> found = new ArrayList<>(List.of(schema));
        Set<Identity> seen = new HashSet<>(Set.of(new Identity(schema.node())));
        for (int next = 0; next < found.size(); next++) {
            SchemaView part = found.get(next);
            Stream<SchemaView> conditionals = Stream.concat(
                    Stream.of("if", "then", "else").map(part::child),
                    DEPENDENT.stream().flatMap(map -> part.children(map).stream()));
            Stream.of(inner.apply(part), Stream.of(part.target()), conditionals.filter(any -> conditional))
                    .flatMap(more -> more)
                    .filter(more -> more.node().isObject() && seen.add(new Identity(more.node())))
                    .forEach(found::add);
        }
        return found;
    }

    private static SchemaView origin(SchemaView schema) {
        return schema.has(ORIGIN) ? schema.child(ORIGIN) : schema;
    }

    private static boolean isCombined(SchemaView schema) {
        return schema.has("$ref") || Alternatives.TAKEN_APART.stream().anyMatch(schema::has);
    }

    private static boolean hasRest(SchemaView schema, String keyword) {
        return schema.has(
                keyword.equals(PROPERTIES) ? OTHERS : schema.get("items").isArray() ? "additionalItems" : "items");
    }

    /** Whether a schema evaluates and allows members that it does not name. */
    private static boolean opens(SchemaView schema, String keyword) {
        SchemaView rest = keyword.equals(ITEMS) ? ArrayRules.rest(schema) : schema.child(OTHERS);
        return hasRest(schema, keyword)
                ? !rest.acceptsNothing()
                : schema.has(keyword) && !schema.child(keyword).acceptsNothing();
    }
}
