package io.ottla.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.schemas.JsonText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds a value that a schema accepts. It proposes values, and a validator judges them. An object has all properties for which a value
 * is found. The work is bounded, since a small schema that reuses its parts can describe billions of fields (safety rule X1).
 */
final class Sampler {
    private static final int MAX_CHARS = 1 << 20;
    private static final int FIELD_CHARS = 64;
    private static final int MAX_CHECKS = 5_000;

    /** A validator may compile the whole schema for each check, so a large one gets fewer. */
    private static final int MAX_COMPILED_NODES = 2_000_000;

    private static final int MAX_PARTS = 200;
    private static final int MAX_DEPTH = 40;

    /** Optional properties end at this depth. */
    private static final int FULL_DEPTH = 6;

    /** How many ways through the choices of one value are tried. */
    private static final int WAYS = 24;

    private static final List<String> TYPES =
            List.of("object", "array", "string", "integer", "number", "boolean", "null");

    private final JsonNode linked;
    private final BiPredicate<JsonNode, JsonNode> validator;
    private final int fullDepth;

    /** 0 if the first proposal for each part is taken. */
    private final int maxChecks;

    /** The size of the sample so far, and of the keywords that were read for it. */
    private long chars;

    private int checks;

    private Sampler(JsonNode linked, BiPredicate<JsonNode, JsonNode> validator, int fullDepth, int maxChecks) {
        this.linked = linked;
        this.validator = validator;
        this.fullDepth = fullDepth;
        this.maxChecks = maxChecks;
    }

    /** Mostly the first proposal fits. Otherwise each part is judged, in ever fuller samples, until the validator gives up. */
    static JsonNode sample(JsonNode linked, BiPredicate<JsonNode, JsonNode> validator) {
        List<SchemaView> root = List.of(SchemaView.root(linked));
        JsonNode first = new Sampler(linked, validator, FULL_DEPTH, 0)
                .value(root, 0, Set.of())
                .orElse(NullNode.instance);
        int maxChecks = Math.min(MAX_CHECKS, 1 + MAX_COMPILED_NODES / size(linked, new HashSet<>()));
        return validator.test(linked, first)
                ? first
                : Stream.of(-1, 0, FULL_DEPTH)
                        .flatMap(depth ->
                                new Sampler(linked, validator, depth, maxChecks).value(root, 0, Set.of()).stream())
                        .reduce((smaller, fuller) -> fuller)
                        .orElse(first);
    }

    /** A value that fits all these schemas and is none of the taken ones. */
    private Optional<JsonNode> value(List<SchemaView> schemas, int depth, Set<JsonNode> taken) {
        for (int way = 0; way < WAYS && depth < MAX_DEPTH && hasRoom(); way++) {
            List<SchemaView> parts = new ArrayList<>(schemas);
            if (!follow(parts, way)) {
                break;
            }
            Iterator<Supplier<Stream<JsonNode>>> kinds =
                    proposals(parts, depth, taken.size()).iterator();
            while (parts.stream().noneMatch(SchemaView::acceptsNothing) && kinds.hasNext() && hasRoom()) {
                Optional<JsonNode> found = kinds.next()
                        .get()
                        .filter(value -> !taken.contains(value) && fits(schemas, value))
                        .findFirst();
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    /** Adds the schemas that hold on one way through the choices. Each choice is a digit of its number; false if there is no such way. */
    private boolean follow(List<SchemaView> parts, int way) {
        int rest = way;
        for (int next = 0; next < parts.size() && parts.size() < MAX_PARTS; next++) {
            SchemaView part = parts.get(next);
            chars += 1
                    + part.node().valueStream().mapToInt(JsonNode::size).sum() / 4
                    + Math.min(
                            SampleScalars.MAX_PATTERN,
                            part.get("pattern").asText().length());
            if (part.has("$ref")) {
                parts.add(
                        part.get("$ref").asText().startsWith(Linker.MISSING)
                                ? part.with(BooleanNode.FALSE)
                                : part.target());
            }
            parts.addAll(part.children("allOf"));
            List<List<SchemaView>> choices = new ArrayList<>(
                    Alternatives.CHOICES.stream().map(part::children).toList());
            if (part.has("if")) {
                choices.add(List.of(
                        part.child("else"),
                        part.child("then"),
                        part.combining(
                                "allOf",
                                List.of(part.get("if"), part.child("then").node()))));
            }
            for (List<SchemaView> branches : choices) {
                if (!branches.isEmpty()) {
                    parts.add(branches.stream()
                            .sorted(Comparator.comparing(
                                    branch -> branch.get("type").asText().equals("null")))
                            .toList()
                            .get(rest % branches.size()));
                    rest /= branches.size();
                }
            }
        }
        return rest == 0;
    }

    /** What the author gives comes first, then the types that the keywords hint at. Null comes last. */
    private List<Supplier<Stream<JsonNode>>> proposals(List<SchemaView> parts, int depth, int variant) {
        List<JsonNode> listed = parts.stream()
                .flatMap(part -> part.values().stream())
                .findFirst()
                .orElse(null);
        List<Supplier<Stream<JsonNode>>> kinds = new ArrayList<>();
        kinds.add(() -> Stream.of(
                        all(parts, "const"),
                        all(parts, "default"),
                        all(parts, "examples").flatMap(JsonNode::valueStream))
                .flatMap(given -> given)
                .filter(given -> !given.isNull())
                .map(this::counted));
        if (listed != null) {
            kinds.add(() -> listed.stream()
                    .sorted(Comparator.comparing(JsonNode::isNull))
                    .map(this::counted));
            return kinds;
        }
        TYPES.stream()
                .filter(type -> parts.stream().allMatch(part -> Types.of(part).include(type)))
                .sorted(Comparator.comparing(
                        type -> parts.stream().noneMatch(part -> Keywords.hintAt(part.node(), type))))
                .forEach(type -> kinds.add(() -> switch (type) {
                    case "object" ->
                        Stream.of(depth <= fullDepth, false)
                                .distinct()
                                .flatMap(full -> object(parts, depth, full).stream());
                    case "array" -> IntStream.range(0, 3).boxed().flatMap(more -> array(parts, depth, more).stream());
                    case "string" -> SampleScalars.strings(parts, variant).map(this::counted);
                    case "boolean" -> Stream.of(BooleanNode.FALSE, BooleanNode.TRUE);
                    case "null" -> Stream.of(NullNode.instance);
                    default -> SampleScalars.numbers(parts, type.equals("integer"), variant);
                }));
        return kinds;
    }

    private Optional<JsonNode> object(List<SchemaView> parts, int depth, boolean full) {
        Set<String> required = new LinkedHashSet<>();
        all(parts, "required").flatMap(JsonNode::valueStream).forEach(name -> required.add(name.asText()));
        Stream.concat(all(parts, "dependencies"), all(parts, "dependentRequired"))
                .flatMap(JsonNode::propertyStream)
                .filter(dependency -> required.contains(dependency.getKey()))
                .forEach(dependency -> (dependency.getValue().isArray()
                                ? dependency.getValue()
                                : dependency.getValue().path("required"))
                        .forEach(name -> required.add(name.asText())));
        Set<String> names = new LinkedHashSet<>();
        all(parts, "properties").forEach(properties -> properties.fieldNames().forEachRemaining(names::add));
        names.addAll(required);
        Set<String> declared = Set.copyOf(names);
        int least = SampleScalars.least(parts, "minProperties");
        for (int more = 0; more < least && more < MAX_PARTS; more++) {
            int variant = more;
            all(parts, "patternProperties")
                    .flatMap(JsonNode::propertyStream)
                    .forEach(pattern -> names.add(SampleScalars.matching(pattern.getKey(), variant)));
            all(parts, "propertyNames")
                    .flatMap(
                            schema -> SampleScalars.strings(List.of(parts.get(0).with(schema)), variant)
                                    .limit(1))
                    .forEach(name -> names.add(name.asText()));
            names.add("name" + more);
        }
        ObjectNode object = JsonText.object();
        long missing = required.size();
        for (String name : names) {
            boolean needed = required.contains(name);
            if (!hasRoom()) {
                return Optional.empty();
            }
            if (needed
                    || (full && declared.contains(name) && chars < MAX_CHARS / 2)
                    || object.size() + missing < least) {
                chars += FIELD_CHARS
                        + name.length()
                        + all(parts, "patternProperties")
                                .mapToInt(JsonNode::size)
                                .sum();
                missing -= needed ? 1 : 0;
                Optional<JsonNode> value = value(
                        parts.stream()
                                .map(part -> Properties.of(part, name))
                                .filter(one -> !one.node().equals(BooleanNode.TRUE))
                                .toList(),
                        depth + 1,
                        Set.of());
                if (needed && value.isEmpty()) {
                    return Optional.empty();
                }
                value.ifPresent(found -> object.set(name, found));
            }
        }
        return Optional.of(object);
    }

    private Optional<JsonNode> array(List<SchemaView> parts, int depth, int more) {
        List<SchemaView> contained = parts.stream()
                .filter(part -> part.has("contains"))
                .flatMap(part -> Collections.nCopies(
                        Math.max(1, SampleScalars.least(List.of(part), "minContains")), part.child("contains"))
                        .stream())
                .limit(MAX_CHECKS)
                .toList();
        boolean unique = all(parts, "uniqueItems").anyMatch(JsonNode::booleanValue);
        int size = Math.max(contained.size(), SampleScalars.least(parts, "minItems")) + more;
        ArrayNode array = JsonText.array();
        Set<JsonNode> taken = new HashSet<>();
        while (array.size() < size) {
            List<SchemaView> schemas = new ArrayList<>();
            for (SchemaView part : parts) {
                List<SchemaView> first = ArrayRules.first(part);
                schemas.add(array.size() < first.size() ? first.get(array.size()) : ArrayRules.rest(part));
            }
            if (array.size() >= size - contained.size()) {
                schemas.add(contained.get(size - 1 - array.size()));
            }
            schemas.removeIf(one -> one.node().equals(BooleanNode.TRUE));
            chars += FIELD_CHARS;
            JsonNode item = value(schemas, depth + 1, unique ? taken : Set.of()).orElse(null);
            if (item == null) {
                return Optional.empty();
            }
            array.add(item);
            taken.add(item);
        }
        return Optional.of(array);
    }

    static Stream<JsonNode> all(List<SchemaView> parts, String keyword) {
        return parts.stream().filter(part -> part.has(keyword)).map(part -> part.get(keyword));
    }

    private boolean fits(List<SchemaView> schemas, JsonNode value) {
        if (maxChecks == 0 || schemas.isEmpty()) {
            return true;
        }
        ObjectNode document = JsonText.object().setAll((ObjectNode) linked);
        document.remove("$ref");
        document.putArray("allOf").addAll(schemas.stream().map(SchemaView::node).toList());
        return checks++ < maxChecks && validator.test(document, value);
    }

    private JsonNode counted(JsonNode value) {
        chars += JsonText.compact(value).length();
        return value;
    }

    private boolean hasRoom() {
        return chars < MAX_CHARS && checks <= maxChecks;
    }

    private static int size(JsonNode node, Set<Identity> seen) {
        return node.isContainerNode() && seen.add(new Identity(node))
                ? 1 + node.valueStream().mapToInt(inner -> size(inner, seen)).sum()
                : 1;
    }
}
