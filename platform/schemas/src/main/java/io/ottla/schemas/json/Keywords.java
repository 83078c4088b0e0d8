package io.ottla.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.JsonText;
import io.ottla.schemas.SchemaLanguage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The keywords of drafts 4 to 2020-12: the form of their values, the drafts that have them, and what they apply to. */
final class Keywords {
    /** The keywords that stand for a schema elsewhere. */
    static final List<String> REFERENCES = List.of("$ref", "$dynamicRef", "$recursiveRef");

    private static final Predicate<JsonNode> IS_SCHEMA = node -> node.isObject() || node.isBoolean();
    private static final Predicate<JsonNode> IS_TYPE = node -> Types.ALL.contains(node.asText());
    private static final Shape SCHEMA = new Shape("a schema (an object or a boolean)", IS_SCHEMA);
    private static final Shape ITEMS = new Shape("a schema or a list of schemas", IS_SCHEMA.or(listOf(IS_SCHEMA)));
    private static final Shape LIST = new Shape("a list of schemas that is not empty", someOf(IS_SCHEMA));
    private static final Shape MAP = new Shape("an object of schemas", mapOf(IS_SCHEMA));
    /** Until draft 7, {@code $defs} is no keyword, and authors keep texts in it too. */
    private static final Shape DEFINITIONS = new Shape(MAP.name(), mapOf(IS_SCHEMA.or(JsonNode::isTextual)));

    private static final Shape NAMES = new Shape("a list of strings", listOf(JsonNode::isTextual));
    private static final Shape DEPENDENCIES =
            new Shape("an object of schemas or lists of strings", mapOf(IS_SCHEMA.or(NAMES.fits())));
    private static final Shape COUNT = new Shape(
            "a whole number, 0 or above",
            node -> Types.isWhole(node) && node.decimalValue().signum() >= 0);
    private static final Shape TEXT = new Shape("a string", JsonNode::isTextual);
    private static final Shape ANY = new Shape("a value", node -> true);
    private static final Map<String, Keyword> BY_NAME = new HashMap<>();

    static {
        Shape type = new Shape("one of " + Types.ALL + ", or a list of them", IS_TYPE.or(someOf(IS_TYPE)));
        Shape bound = new Shape("a number, or a boolean as in draft 4", node -> node.isNumber() || node.isBoolean());
        Shape factor = new Shape("a number above 0", node -> node.decimalValue().signum() > 0);
        define(4, "", type, "type");
        define(4, "", new Shape("a list", JsonNode::isArray), "enum");
        define(4, "", LIST, "allOf", "anyOf", "oneOf");
        define(4, "", SCHEMA, "not");
        define(4, "object", NAMES, "required");
        define(4, "object", MAP, "properties", "patternProperties");
        define(4, "object", SCHEMA, "additionalProperties");
        define(4, "object", DEPENDENCIES, "dependencies");
        define(4, "object", COUNT, "minProperties", "maxProperties");
        define(4, "array", ITEMS, "items");
        define(4, "array", SCHEMA, "additionalItems");
        define(4, "array", COUNT, "minItems", "maxItems");
        define(4, "array", new Shape("a boolean", JsonNode::isBoolean), "uniqueItems");
        define(4, "string", COUNT, "minLength", "maxLength");
        define(4, "string", TEXT, "pattern", "format");
        define(4, "integer", new Shape("a number", JsonNode::isNumber), "minimum", "maximum");
        define(4, "integer", bound, "exclusiveMinimum", "exclusiveMaximum");
        define(4, "integer", factor, "multipleOf");
        define(6, "", ANY, "const");
        define(6, "object", SCHEMA, "propertyNames");
        define(6, "array", SCHEMA, "contains");
        define(7, "", SCHEMA, "if", "then", "else");
        define(2019, "", MAP, "dependentSchemas");
        define(2019, "", new Shape("an object of lists of strings", mapOf(NAMES.fits())), "dependentRequired");
        define(2019, "", SCHEMA, "unevaluatedItems", "unevaluatedProperties");
        define(2019, "", COUNT, "minContains", "maxContains");
        define(2020, "", LIST, "prefixItems");
        define(0, "", MAP, "definitions");
        define(0, "", DEFINITIONS, "$defs");
        define(0, "", TEXT, "title", "description", "$comment", "$schema", "$id", "$anchor", "$ref");
    }

    private Keywords() {}

    private record Shape(String name, Predicate<JsonNode> fits) {}

    /**
     * A row of the table.
     *
     * @param since the first draft in which it can refuse a value; 0 if it never does by itself
     * @param type the type beside which its form is checked; empty for all
     */
    private record Keyword(int since, String type, Shape shape) {}

    private static void define(int since, String type, Shape shape, String... names) {
        Stream.of(names).forEach(name -> BY_NAME.put(name, new Keyword(since, type, shape)));
    }

    /** Whether a keyword can refuse a value in some validator. */
    static boolean asserts(String name) {
        return BY_NAME.containsKey(name) && BY_NAME.get(name).since() > 0;
    }

    /** Whether a schema has a keyword that is meant for this type. */
    static boolean hintAt(JsonNode schema, String type) {
        return schema.propertyStream()
                .map(member -> BY_NAME.get(member.getKey()))
                .anyMatch(keyword -> keyword != null && keyword.type().equals(type));
    }

    /** Whether a draft checks values by this member of a schema. */
    static boolean applies(String name, JsonNode value, int draft) {
        Keyword keyword = BY_NAME.get(name);
        return keyword != null
                && keyword.since() > 0
                && keyword.since() <= draft
                && keyword.shape().fits().test(value);
    }

    /**
     * Checks the form of each keyword in a schema and all within it. Keywords that the declared type or a {@code $ref} makes
     * irrelevant are left out, as validators of drafts 4 to 7 do.
     *
     * @throws InvalidSchema with the place of the first keyword that has another form
     */
    static void check(JsonNode schema, String path, int depth) {
        if (!IS_SCHEMA.test(schema)) {
            throw new InvalidSchema(path + " must be " + SCHEMA.name());
        }
        if (depth > SchemaLanguage.DEPTH_LIMIT) {
            throw new InvalidSchema(path + " is nested deeper than " + SchemaLanguage.DEPTH_LIMIT + " levels");
        }
        Types types = Types.named(schema.path("type"));
        boolean untyped = !schema.has("type") && !schema.has("$ref");
        schema.properties().forEach(member -> {
            Keyword keyword = BY_NAME.get(member.getKey());
            String place = path + "/" + member.getKey();
            if (keyword != null && (untyped || keyword.type().isEmpty() || types.include(keyword.type()))) {
                if (!keyword.shape().fits().test(member.getValue())) {
                    throw new InvalidSchema(
                            place + " must be " + keyword.shape().name());
                }
                mapped(member.getKey(), member.getValue(), place, (inner, at) -> {
                    check(inner, at, depth + 1);
                    return inner;
                });
            }
        });
    }

    /** Visits each schema directly inside another one. */
    static void eachSubschema(JsonNode schema, Consumer<JsonNode> visitor) {
        schema.properties()
                .forEach(member -> mapped(member.getKey(), member.getValue(), "", (inner, at) -> {
                    visitor.accept(inner);
                    return inner;
                }));
    }

    /** The value of a keyword with each schema in it replaced. The change also gets the schema's place. */
    static JsonNode mapped(String name, JsonNode value, String place, BiFunction<JsonNode, String, JsonNode> change) {
        Shape shape = BY_NAME.containsKey(name) ? BY_NAME.get(name).shape() : ANY;
        if (value.isArray() && (shape.equals(LIST) || shape.equals(ITEMS))) {
            ArrayNode list = JsonText.array();
            value.forEach(inner -> list.add(change.apply(inner, place + "/" + list.size())));
            return list;
        }
        if (value.isObject() && List.of(MAP, DEFINITIONS, DEPENDENCIES).contains(shape)) {
            ObjectNode map = JsonText.object();
            value.forEachEntry((key, inner) -> map.set(
                    key,
                    inner.isArray() || inner.isTextual() ? inner : change.apply(inner, place + "/" + escaped(key))));
            return map;
        }
        return shape.equals(SCHEMA) || shape.equals(ITEMS) ? change.apply(value, place) : value;
    }

    /** A name as part of a JSON pointer. */
    static String escaped(String name) {
        return name.replace("~", "~0").replace("/", "~1");
    }

    private static Predicate<JsonNode> listOf(Predicate<JsonNode> test) {
        return node -> node.isArray() && node.valueStream().allMatch(test);
    }

    private static Predicate<JsonNode> someOf(Predicate<JsonNode> test) {
        return listOf(test).and(node -> !node.isEmpty());
    }

    private static Predicate<JsonNode> mapOf(Predicate<JsonNode> test) {
        return node -> node.isObject() && node.valueStream().allMatch(test);
    }
}
