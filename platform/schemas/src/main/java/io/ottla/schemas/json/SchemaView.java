package io.ottla.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.schemas.JsonText;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A schema in the document of the {@link Linker}.
 *
 * @param node an object or a boolean
 * @param targets what its references lead to
 * @param parts the schemas that were merged into it, all of which hold; empty if it is as its author wrote it
 * @param exclusive the branches of each {@code oneOf} that it is an alternative of; its values fit just one branch of each
 */
record SchemaView(JsonNode node, JsonNode targets, List<SchemaView> parts, List<JsonNode> exclusive) {
    private static final int LONGEST_CHAIN = 100;

    static SchemaView root(JsonNode linked) {
        return new SchemaView(linked.at("/definitions/0"), linked.path("definitions"), List.of(), List.of());
    }

    SchemaView madeOf(Stream<SchemaView> merged) {
        return new SchemaView(node, targets, merged.toList(), exclusive);
    }

    /** This schema as an alternative of these {@code oneOf}s too. */
    SchemaView within(List<JsonNode> more) {
        return more.isEmpty()
                ? this
                : new SchemaView(
                        node,
                        targets,
                        parts,
                        Stream.concat(exclusive.stream(), more.stream()).toList());
    }

    /** A schema with this keyword alone. */
    SchemaView only(String keyword) {
        return with(JsonText.object().set(keyword, get(keyword)));
    }

    /** Another schema of the same document; one that accepts everything if the node is missing. */
    SchemaView with(JsonNode other) {
        return new SchemaView(other.isMissingNode() ? BooleanNode.TRUE : other, targets, List.of(), List.of());
    }

    /** A schema that combines these by {@code allOf} or {@code anyOf}. */
    SchemaView combining(String keyword, List<JsonNode> schemas) {
        return with(
                schemas.size() == 1
                        ? schemas.get(0)
                        : JsonText.object().set(keyword, JsonText.array().addAll(schemas)));
    }

    boolean has(String keyword) {
        return node.has(keyword);
    }

    JsonNode get(String keyword) {
        return node.path(keyword);
    }

    /** The schema under a keyword; one that accepts everything if the keyword is missing. */
    SchemaView child(String keyword) {
        return with(get(keyword));
    }

    List<SchemaView> children(String keyword) {
        return get(keyword).valueStream().map(this::with).toList();
    }

    /** The only values that it allows, if it lists them. */
    Optional<List<JsonNode>> values() {
        return has("const")
                ? Optional.of(List.of(get("const")))
                : Optional.ofNullable(node.get("enum"))
                        .map(values -> values.valueStream().toList());
    }

    boolean acceptsNothing() {
        return node.isBoolean() && !node.booleanValue();
    }

    boolean acceptsEverything() {
        return !acceptsNothing() && !hasAssertions() && !has("$ref");
    }

    boolean hasAssertions() {
        return node.propertyStream().anyMatch(member -> Keywords.asserts(member.getKey()));
    }

    /** What its {@code $ref} leads to. The schema of schemas counts as any value. */
    SchemaView target() {
        String reference = get("$ref").asText();
        JsonSchema.requireBuiltIn(reference);
        return with(
                reference.startsWith(Linker.TARGET)
                        ? targets.path(Integer.parseInt(reference.substring(Linker.TARGET.length())))
                        : BooleanNode.TRUE);
    }

    /** Follows references. One with assertions beside it becomes a part of {@code allOf}. */
    SchemaView followed() {
        SchemaView view = this;
        for (int step = 0; view.has("$ref"); step++) {
            if (view.hasAssertions()) {
                ObjectNode both = view.without(List.of("$ref"));
                both.putArray("allOf")
                        .addAll(view.get("allOf").valueStream().toList())
                        .add(view.only("$ref").node());
                return with(both);
            }
            view = step < LONGEST_CHAIN ? view.target() : with(BooleanNode.TRUE);
        }
        return view;
    }

    /** The members but for these, as a new object; what is in them stays the same, also in identity. */
    ObjectNode without(Collection<String> keywords) {
        ObjectNode rest = JsonText.object();
        node.forEachEntry(rest::set);
        return rest.remove(keywords);
    }
}
