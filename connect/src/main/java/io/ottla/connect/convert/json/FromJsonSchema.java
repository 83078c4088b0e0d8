package io.ottla.connect.convert.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.connect.convert.ConnectData;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;

/** Translates one JSON Schema to Connect. */
final class FromJsonSchema {
    /** The translated structs, and for recursive fields the builders of unfinished ones. */
    private final Map<List<Object>, Schema> structs = new HashMap<>();

    @SuppressWarnings("IdentityHashMapUsage") // Equal schemas of two branches have different constants.
    private final Map<Schema, JsonNode> constants = new IdentityHashMap<>();

    /** The arrays and maps that were begun since the last struct. Connect can only repeat a struct. */
    private Set<JsonNode> containers = new HashSet<>();

    /** The one value that a translated schema allows, by that schema's identity. It tells the branches of a union apart. */
    Map<Schema, JsonNode> constants() {
        return constants;
    }

    Schema schema(SchemaNode node, boolean optional) {
        JsonNode json = node.json();
        if (node.allowsAnyValue()) {
            return described(SchemaBuilder.string().optional().name(JsonSchemaConverter.ANY), json);
        }
        if (json.path("type").isArray()) {
            List<SchemaNode> types = json.path("type")
                    .valueStream()
                    .map(type -> node.with("type", type))
                    .toList();
            return choice(node, types, optional);
        }
        List<SchemaNode> parts =
                node.parts().stream().filter(part -> !part.allowsAnyValue()).toList();
        boolean onlyParts = !json.has("properties") && node.branches().isEmpty();
        if (json.has("$ref") && onlyParts && parts.size() <= 1 && !json.has("required")) {
            return schema(node.parts().get(0), optional);
        }
        if (isStruct(node)) {
            boolean nullable = node.branches().stream().anyMatch(FromJsonSchema::isNull);
            return struct(List.of(node), List.of(), optional || nullable);
        }
        // The other branch of such a number names what JSON lacks, such as NaN.
        boolean isNumber = json.path("connect.type").asText().equals("float64")
                && node.branches().stream().noneMatch(FromJsonSchema::isNull);
        if (!node.branches().isEmpty() && !isNumber) {
            List<SchemaNode> branches = node.branches().stream()
                    .map(branch -> json.has("type") && !hasOwnType(branch.json())
                            ? branch.with("type", json.path("type"))
                            : branch)
                    .toList();
            // Branches that only constrain a value leave its type alone.
            if (!node.branches().stream().allMatch(SchemaNode::allowsAnyValue)) {
                return choice(node, branches, optional);
            }
        }
        return !parts.isEmpty() && (json.has("$ref") || !json.has("type") || mayBeObject(json))
                ? schema(parts.get(0), optional)
                : plain(node, optional);
    }

    private static boolean isStruct(SchemaNode node) {
        return mayBeObject(node.json()) && new DeclaredProperties(List.of(node), List.of()).hasCommon();
    }

    private static boolean mayBeObject(JsonNode json) {
        return json.path("type").asText("object").equals("object") && !json.has("connect.type");
    }

    private static boolean hasOwnType(JsonNode json) {
        return json.has("type") || json.has("$ref");
    }

    private static boolean isNull(SchemaNode node) {
        return node.json().path("type").asText().equals("null");
    }

    private Schema choice(SchemaNode node, List<SchemaNode> given, boolean optional) {
        List<SchemaNode> choices = new ArrayList<>(given);
        boolean nullable = choices.removeIf(FromJsonSchema::isNull) || optional;
        if (choices.size() <= 1) {
            return schema(choices.isEmpty() ? given.get(0) : choices.get(0), nullable);
        }
        return recursive(
                List.of(node),
                nullable,
                JsonSchemaConverter.UNION,
                builder -> choices.forEach(choice -> addBranch(builder, schema(choice, true))));
    }

    private static void addBranch(SchemaBuilder union, Schema branch) {
        union.field(JsonSchemaConverter.UNION + ".field." + union.fields().size(), branch);
    }

    /** One struct with the properties of all these objects. Those of the variants are optional. */
    private Schema struct(List<SchemaNode> common, List<SchemaNode> variants, boolean optional) {
        List<SchemaNode> all = Stream.concat(common.stream(), variants.stream()).toList();
        return recursive(all, optional, common.get(0).json().path("title").textValue(), builder -> {
            DeclaredProperties properties = new DeclaredProperties(common, variants);
            properties.names().forEach(name -> builder.field(name, field(properties, name)));
        });
    }

    /** The last common declaration holds for all branches. If it is an object, the other declarations add their properties. */
    private Schema field(DeclaredProperties properties, String name) {
        List<SchemaNode> common = properties.common(name);
        boolean optional = properties.isOptional(name);
        if (common.isEmpty()) {
            return variants(properties.variants(name), optional);
        }
        SchemaNode last = common.get(common.size() - 1);
        List<SchemaNode> variants = properties.variants(name).stream()
                .filter(FromJsonSchema::isStruct)
                .toList();
        return common.size() + variants.size() > 1 && isStruct(last)
                ? struct(common.stream().filter(FromJsonSchema::isStruct).toList(), variants, optional)
                : schema(last, optional);
    }

    /** A property that several branches declare is a union only if their types differ. */
    private Schema variants(List<SchemaNode> declarations, boolean optional) {
        if (declarations.stream().map(SchemaNode::json).distinct().count() == 1) {
            return schema(declarations.get(0), optional);
        }
        Map<Object, Schema> kinds = new LinkedHashMap<>();
        for (SchemaNode declaration : declarations) {
            Schema branch = schema(declaration, true);
            boolean simple = branch.type().isPrimitive() && !JsonSchemaConverter.ANY.equals(branch.name());
            kinds.putIfAbsent(
                    simple ? branch.type() : declaration.json(),
                    simple ? SchemaBuilder.type(branch.type()).optional().build() : branch);
        }
        if (kinds.size() == 1) {
            return kinds.values().iterator().next();
        }
        SchemaBuilder union =
                SchemaBuilder.struct().name(JsonSchemaConverter.UNION).optional();
        kinds.values().forEach(branch -> addBranch(union, branch));
        return union.build();
    }

    private Schema recursive(
            List<SchemaNode> nodes, boolean optional, @Nullable String name, Consumer<SchemaBuilder> fields) {
        SchemaNode node = nodes.get(0);
        List<Object> identity =
                List.of(node.document(), nodes.stream().map(SchemaNode::json).toList(), optional);
        Schema known = structs.get(identity);
        if (known != null) {
            return known;
        }
        SchemaBuilder builder = SchemaBuilder.struct().name(name);
        if (optional) {
            builder.optional();
        }
        structs.put(identity, builder);
        Set<JsonNode> outer = containers;
        containers = new HashSet<>();
        fields.accept(builder);
        containers = outer;
        Schema built = described(builder, node.json());
        structs.put(identity, built);
        return built;
    }

    private Schema plain(SchemaNode node, boolean optional) {
        JsonNode json = node.json();
        String type = type(json);
        if (type.equals("object")
                && json.has("properties")
                && !json.path("additionalProperties").isObject()) {
            return struct(List.of(node), List.of(), optional);
        }
        if (type.isEmpty() || !containers.add(json)) {
            return schema(node.at(JsonSchemaConverter.JSON.createObjectNode()), true);
        }
        SchemaBuilder builder = builder(node, type);
        containers.remove(json);
        String title = json.path("title").textValue();
        builder.name(ConnectData.mayName(builder.type(), title) ? title : null);
        if (optional || json.path("enum").valueStream().anyMatch(JsonNode::isNull)) {
            builder.optional();
        }
        json.path("enum")
                .valueStream()
                .filter(JsonNode::isTextual)
                .forEach(symbol -> builder.parameter(JsonSchemaConverter.ENUM, "")
                        .parameter(JsonSchemaConverter.ENUM + "." + symbol.asText(), symbol.asText()));
        Schema built = described(builder, json);
        if (json.has("const")) {
            constants.put(built, json.path("const"));
        }
        return built;
    }

    /** The declared type, or else the one that the keywords imply; empty if values of several types are allowed. */
    private static String type(JsonNode json) {
        if (json.has("connect.type") || json.has("type")) {
            return json.path("connect.type").asText(json.path("type").asText());
        }
        if (json.has("items") || json.has("properties") || json.has("additionalProperties")) {
            return json.has("items") ? "array" : "object";
        }
        List<JsonNode> values = Stream.concat(json.path("enum").valueStream(), Stream.of(json.path("const")))
                .filter(value -> !value.isNull() && !value.isMissingNode())
                .toList();
        if (values.isEmpty()) {
            return "";
        }
        return Stream.of(
                        Map.<String, Predicate<JsonNode>>entry("string", JsonNode::isTextual),
                        Map.<String, Predicate<JsonNode>>entry("boolean", JsonNode::isBoolean),
                        Map.<String, Predicate<JsonNode>>entry("integer", JsonNode::isIntegralNumber),
                        Map.<String, Predicate<JsonNode>>entry("number", JsonNode::isNumber))
                .filter(kind -> values.stream().allMatch(kind.getValue()))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse("");
    }

    private SchemaBuilder builder(SchemaNode node, String type) {
        return switch (type) {
            case "integer" -> SchemaBuilder.int64();
            case "number" -> SchemaBuilder.float64();
            case "null" -> SchemaBuilder.string().optional();
            // The items of a tuple differ, so each may be any value.
            case "array" ->
                SchemaBuilder.array(schema(node.get(node.json().has("prefixItems") ? "prefixItems" : "items"), false));
            // An object that declares no properties is a dictionary.
            case "map", "object" ->
                type.equals("map") && node.json().has("items")
                        ? SchemaBuilder.map(
                                schema(node.at(node.json().at("/items/properties/key")), false),
                                schema(node.at(node.json().at("/items/properties/value")), false))
                        : SchemaBuilder.map(Schema.STRING_SCHEMA, schema(node.get("additionalProperties"), false));
            default -> SchemaBuilder.type(Schema.Type.valueOf(type.toUpperCase(Locale.ROOT)));
        };
    }

    private static Schema described(SchemaBuilder builder, JsonNode json) {
        builder.doc(json.path("description").textValue());
        if (json.has("connect.version")) {
            builder.version(json.path("connect.version").asInt());
        }
        json.path("connect.parameters")
                .properties()
                .forEach(entry ->
                        builder.parameter(entry.getKey(), entry.getValue().asText()));
        JsonNode fallback = json.path("default");
        if (builder.type() != Schema.Type.STRUCT && !fallback.isMissingNode() && !fallback.isNull()) {
            try {
                builder.defaultValue(new JsonValues(Map.of(), name -> {}).value(builder, fallback));
            } catch (DataException | IllegalArgumentException invalid) {
                // JSON Schema does not demand a valid default.
                return builder.build();
            }
        }
        return builder.build();
    }
}
