package io.ottla.connect.convert.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.DataException;

/**
 * A place in a JSON Schema.
 *
 * @param document the schema that holds it, which is the start of its references
 * @param others the texts of the referenced schemas, by name
 * @param depth how many references led here
 */
record SchemaNode(JsonNode json, JsonNode document, Map<String, String> others, int depth) {
    private static final int MAX_DEPTH = 32;
    /** Without one of these, a schema allows every value that Connect can tell apart. */
    private static final List<String> SHAPES = List.of(
            "$ref",
            "type",
            "connect.type",
            "enum",
            "const",
            "properties",
            "additionalProperties",
            "items",
            "allOf",
            "anyOf",
            "oneOf");

    static SchemaNode root(String text, Map<String, String> others) {
        JsonNode document = parse(text);
        return new SchemaNode(document, document, others, 0);
    }

    private static JsonNode parse(String text) {
        try {
            return JsonSchemaConverter.JSON.readTree(text);
        } catch (IOException e) {
            throw new DataException("the schema is not JSON; use the converter for its type", e);
        }
    }

    SchemaNode at(JsonNode child) {
        return new SchemaNode(child, document, others, depth);
    }

    SchemaNode get(String keyword) {
        return at(json.path(keyword));
    }

    List<SchemaNode> list(String keyword) {
        return json.path(keyword).valueStream().map(this::at).toList();
    }

    /** The branches of {@code oneOf} and {@code anyOf}. */
    List<SchemaNode> branches() {
        return Stream.concat(list("oneOf").stream(), list("anyOf").stream()).toList();
    }

    /** The schemas that apply only if a condition holds or a property is present. */
    List<SchemaNode> conditionals() {
        return Stream.of(
                        Stream.of(get("then"), get("else")),
                        list("dependentSchemas").stream(),
                        list("dependencies").stream())
                .flatMap(nodes -> nodes)
                .filter(node -> node.json().isObject())
                .toList();
    }

    /** The schemas that apply together with this one: its reference and its {@code allOf}. */
    List<SchemaNode> parts() {
        return Stream.concat(json.has("$ref") ? Stream.of(target()) : Stream.empty(), list("allOf").stream())
                .toList();
    }

    boolean allowsAnyValue() {
        return SHAPES.stream().noneMatch(json::has);
    }

    /** A copy of this schema with the keyword set to this value. */
    SchemaNode with(String keyword, JsonNode value) {
        ObjectNode copy = JsonSchemaConverter.JSON.createObjectNode();
        json.properties().forEach(entry -> copy.set(entry.getKey(), entry.getValue()));
        return at(copy.set(keyword, value));
    }

    private SchemaNode target() {
        String reference = json.path("$ref").asText();
        String[] parts = reference.split("#", 2);
        JsonNode resource = resource(parts[0]);
        String fragment = parts.length == 1 ? "" : decoded(parts[1]);
        JsonNode target = fragment.isEmpty() || fragment.startsWith("/")
                ? resource.at(fragment)
                : find(
                        resource,
                        node -> node.path("$anchor").asText().equals(fragment) || id(node).equals("#" + fragment));
        if (target.isMissingNode() || depth == MAX_DEPTH) {
            throw new DataException(
                    "the reference " + reference + " is missing, or nested deeper than " + MAX_DEPTH + " references");
        }
        return new SchemaNode(target, resource, others, depth + 1);
    }

    /** A registered reference, or a schema with this {@code $id}. A relative address starts at the document's id. */
    private JsonNode resource(String address) {
        if (address.isEmpty()) {
            return document;
        }
        String absolute = resolved(address);
        String text = others.getOrDefault(address, others.get(absolute));
        if (text != null) {
            return parse(text);
        }
        Predicate<JsonNode> named = node ->
                !id(node).isEmpty() && resolved(id(node).replaceFirst("#$", "")).equals(absolute);
        return Stream.concat(Stream.of(document), others.values().stream().map(SchemaNode::parse))
                .map(candidate -> find(candidate, named))
                .filter(found -> !found.isMissingNode())
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private String resolved(String address) {
        try {
            return URI.create(id(document)).resolve(address).toString();
        } catch (IllegalArgumentException notAnAddress) {
            return address;
        }
    }

    /** Draft 4 calls it {@code id}. */
    private static String id(JsonNode node) {
        return Objects.toString(node.path(node.has("$id") ? "$id" : "id").textValue(), "");
    }

    private static String decoded(String fragment) {
        try {
            return URLDecoder.decode(fragment.replace("+", "%2B"), UTF_8);
        } catch (IllegalArgumentException notEscaped) {
            return fragment;
        }
    }

    private static JsonNode find(JsonNode node, Predicate<JsonNode> wanted) {
        if (node.isObject() && wanted.test(node)) {
            return node;
        }
        return node.valueStream()
                .map(child -> find(child, wanted))
                .filter(found -> !found.isMissingNode())
                .findFirst()
                .orElse(MissingNode.getInstance());
    }
}
