package io.ottla.schemas.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.ottla.schemas.JsonText;
import io.ottla.schemas.NamedSchema;
import io.ottla.schemas.ParsedSchema;
import io.ottla.schemas.SchemaType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An independent validator judges the rules: what they call readable, it must accept. */
class JsonSchemaProperties {
    private static final int PAIRS = 1_500;
    private static final int DOCUMENTS = 60;
    private static final String DRAFT = "https://json-schema.org/draft/2020-12/schema";

    private final JsonSchemaLanguage json = new JsonSchemaLanguage();
    private final SchemaRegistry validators = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4})
    void aReaderAcceptsAllThatItsWriterDid(long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        int readable = 0;
        for (int pair = 0; pair < PAIRS; pair++) {
            JsonNode writer = schema(random, 2);
            JsonNode reader = random.nextInt(3) == 0 ? schema(random, 2) : changed(random, writer);
            if (parse(reader).whyItCannotRead(parse(writer)).isEmpty()) {
                readable++;
                check(seed, random, writer, reader);
            }
        }
        assertThat(readable).as("seed %d: pairs that say something", seed).isGreaterThan(PAIRS / 10);
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2})
    void alsoIfItGainsABranchOfOneOfOrAPattern(long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        List<String> patterns = List.of("^a", "^b", "^[ab]", "^c?", "d$", "^(?!a)");
        int readable = 0;
        for (int pair = 0; pair < PAIRS; pair++) {
            ObjectNode writer = JsonText.object();
            ObjectNode reader;
            if (random.nextBoolean()) {
                writer.putArray("oneOf").add(schema(random, 1)).add(schema(random, 1));
                reader = writer.deepCopy();
                ArrayNode branches = reader.withArray("/oneOf");
                var _ = random.nextBoolean()
                        ? branches.add(schema(random, 1))
                        : branches.set(0, changed(random, branches.get(0)));
            } else {
                writer.put("additionalProperties", false)
                        .putObject("patternProperties")
                        .set(patterns.get(random.nextInt(6)), schema(random, 0));
                reader = writer.deepCopy();
                reader.withObject("/patternProperties").set(patterns.get(random.nextInt(6)), schema(random, 0));
            }
            if (parse(reader).whyItCannotRead(parse(writer)).isEmpty()) {
                readable += reader.equals(writer) ? 0 : 1;
                check(seed, random, writer, reader);
            }
        }
        assertThat(readable).as("seed %d: pairs that say something", seed).isGreaterThan(PAIRS / 20);
    }

    @Test
    void aLongChoiceMayGainABranch() {
        ObjectNode writer = JsonText.object();
        IntStream.range(0, 2_000)
                .forEach(number -> writer.withArray("/oneOf").addObject().put("const", "C" + number));
        ObjectNode reader = writer.deepCopy();
        reader.withArray("/oneOf").insertObject(700).put("const", "new");

        assertThat(parse(reader).whyItCannotRead(parse(writer))).isEmpty();
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2})
    void aSchemaReadsItselfWhereverItsPartsStand(long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        for (int count = 0; count < PAIRS; count++) {
            JsonNode schema = JsonText.parse(schema(random, 3).toString().replaceFirst("anyOf", "oneOf"));
            ParsedSchema one = spread(random, schema);
            ParsedSchema other = spread(random, schema);
            assertThat(one.whyItCannotRead(other)).as("%s", schema).isEmpty();
            assertThat(one.whyItCannotReadLeniently(other)).as("%s", schema).isEmpty();
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2})
    void aReferenceChangesNoVerdict(long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        for (int pair = 0; pair < PAIRS; pair++) {
            JsonNode writer = schema(random, 2);
            JsonNode reader = changed(random, writer);
            ParsedSchema spread = spread(random, writer);
            assertThat(parse(reader).whyItCannotRead(spread).isEmpty())
                    .as("written with %s, read with %s", writer, reader)
                    .isEqualTo(parse(reader).whyItCannotRead(parse(writer)).isEmpty());
            assertThat(parse(reader).whyItCannotReadLeniently(spread).isEmpty())
                    .as("written with %s, read leniently with %s", writer, reader)
                    .isEqualTo(parse(reader)
                            .whyItCannotReadLeniently(parse(writer))
                            .isEmpty());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'$defs':{'n':{'properties':{'next':{'$ref':'#/$defs/n','type':'object'}}}},'$ref':'#/$defs/n'}",
                "{'anyOf':[{'type':'string'},{'$ref':'#'}]}",
                "{'oneOf':[CONSTANTS]}",
                "{'allOf':[{'properties':{'a':{}},'oneOf':[CONSTANTS]},{'anyOf':[{'minLength':1},{'maxLength':9}]}]}"
            })
    void soDoARecursionAndLongChoices(String text) {
        String constants = IntStream.range(0, 600)
                .mapToObj(number -> "{'const':'C" + number + "'}")
                .collect(Collectors.joining(","));
        JsonNode schema = JsonText.parse(text.replace("CONSTANTS", constants).replace('\'', '"'));

        assertThat(parse(schema).whyItCannotRead(parse(schema))).isEmpty();
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2})
    void whatRegistersTakesValidValuesAndRefusesWrongOnes(long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        for (int count = 0; count < PAIRS / 3; count++) {
            JsonNode schema = schema(random, 3);
            JsonNode linked = spread(random, schema).linked();
            Predicate<JsonNode> whole = validator(schema);
            Predicate<JsonNode> joined = validator(linked);
            for (int tried = 0; tried < DOCUMENTS; tried++) {
                JsonNode document = document(random, 2);
                assertThat(joined.test(document))
                        .as("%s by %s as %s", document, schema, linked)
                        .isEqualTo(whole.test(document));
            }
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2})
    void aSampleFitsItsSchemaIfAnyValueDoes(long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        for (int count = 0; count < PAIRS / 3; count++) {
            JsonNode schema = schema(random, 2);
            Predicate<JsonNode> whole = validator(schema);
            JsonNode sample = spread(random, schema)
                    .sample((linked, value) -> validator(linked).test(value));
            boolean isPossible =
                    Stream.generate(() -> document(random, 2)).limit(DOCUMENTS).anyMatch(whole);

            assertThat(whole.test(sample) || !isPossible)
                    .as("%s by %s", sample, schema)
                    .isTrue();
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4})
    void whatIsClosedBesideItsPartsKeepsItsOldValues(long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        String closing = seed % 4 == 0 ? "unevaluatedItems" : "unevaluatedProperties";
        int readable = 0;
        for (int pair = 0; pair < PAIRS; pair++) {
            ObjectNode writer = loose(random, closing, 2).put(closing, false);
            ObjectNode reader = writer.deepCopy();
            List<ObjectNode> parts = new ArrayList<>();
            addParts(reader, parts);
            ObjectNode part = parts.get(random.nextInt(parts.size()));
            if (random.nextBoolean()) {
                part.remove(part.propertyStream()
                        .toList()
                        .get(random.nextInt(part.size()))
                        .getKey());
            } else {
                part.setAll(loose(random, closing, random.nextInt(2)));
            }
            if (spread(random, reader).whyItCannotRead(spread(random, writer)).isEmpty()) {
                readable += reader.equals(writer) ? 0 : 1;
                check(seed, random, writer, reader);
            }
        }
        assertThat(readable).as("seed %d: pairs that say something", seed).isGreaterThan(PAIRS / 30);
    }

    /** An object or a tuple that demands little, so that many documents fit. */
    private static ObjectNode loose(RandomGenerator random, String closing, int depth) {
        ObjectNode schema = JsonText.object().put("title", "part");
        ObjectNode member = random.nextInt(3) == 0
                ? JsonText.object().put("type", random.nextBoolean() ? "number" : "string")
                : JsonText.object();
        boolean isObject = closing.endsWith("Properties");
        String name = "abcd".substring(random.nextInt(4)).substring(0, 1);
        switch (random.nextInt(12)) {
            case 0 -> schema.set(closing, random.nextBoolean() ? member : BooleanNode.FALSE);
            case 1 ->
                schema.set(
                        isObject ? "additionalProperties" : "items", random.nextBoolean() ? member : BooleanNode.FALSE);
            case 2 ->
                (isObject ? schema.putObject("patternProperties") : schema).set(isObject ? name : "contains", member);
            default -> {
                if (isObject) {
                    schema.putObject("properties").set(name, member);
                } else {
                    schema.putArray("prefixItems").addAll(Collections.nCopies(1 + random.nextInt(2), member));
                }
            }
        }
        Supplier<ObjectNode> inner = () -> loose(random, closing, depth - 1);
        switch (depth == 0 ? -1 : random.nextInt(5)) {
            case 0, 1 -> schema.putArray("allOf").add(inner.get()).add(inner.get());
            case 2 -> schema.putArray("anyOf").add(inner.get()).add(inner.get());
            case 3 -> List.of("if", "then", "else").forEach(side -> schema.set(side, inner.get()));
            case 4 -> schema.putObject("dependentSchemas").set("a", inner.get());
            default -> schema.put("description", "leaf");
        }
        return JsonText.parse(schema.toString()).deepCopy();
    }

    private static void addParts(JsonNode schema, List<ObjectNode> parts) {
        parts.add((ObjectNode) schema);
        Keywords.eachSubschema(schema, inner -> {
            if (inner.has("title")) {
                addParts(inner, parts);
            }
        });
    }

    /** The schema with some of its parts in other documents. These share names and local references, and some have an id. */
    private JsonSchema spread(RandomGenerator random, JsonNode schema) {
        Part root = part(random, schema.deepCopy());
        return json.parse(root.text(), NamedSchema.collect(SchemaType.JSON, root), true);
    }

    private record Part(String text, Map<String, Part> references) implements NamedSchema.Source {}

    private static Part part(RandomGenerator random, ObjectNode document) {
        Map<String, Part> references = new LinkedHashMap<>();
        moveParts(random, document, references);
        if (document.get("properties") instanceof ObjectNode properties && properties.has("a")) {
            document.withObject("/$defs").set("a", ((ObjectNode) properties.get("a")).put("$anchor", "a"));
            properties.putObject("a").put("$ref", random.nextBoolean() ? "#/$defs/a" : "#a");
        }
        if (random.nextBoolean()) {
            String folder = List.of("https://example.com/a/b/", "/shop/", "urn:shop:", "file:///a/")
                    .get(random.nextInt(4));
            document.put("$id", folder + random.nextInt());
        }
        return new Part(document.put("$schema", DRAFT).toString(), references);
    }

    private static void moveParts(RandomGenerator random, JsonNode schema, Map<String, Part> references) {
        Keywords.eachSubschema(schema, inner -> {
            if (inner instanceof ObjectNode moved && random.nextBoolean()) {
                String name =
                        List.of("", "./", "../core/").get(random.nextInt(3)) + "part" + references.size() + ".json";
                references.put(name, part(random, moved.deepCopy()));
                moved.removeAll().put("$ref", name);
            } else {
                moveParts(random, inner, references);
            }
        });
    }

    private Predicate<JsonNode> validator(JsonNode schema) {
        Schema compiled = validators.getSchema(schema.toString());
        return value -> compiled.validate(value.toString(), InputFormat.JSON).isEmpty();
    }

    private void check(long seed, RandomGenerator random, JsonNode writer, JsonNode reader) {
        Schema writing = validators.getSchema(writer.toString());
        Schema reading = validators.getSchema(reader.toString());
        for (int count = 0; count < DOCUMENTS; count++) {
            String document = document(random, 2).toString();
            if (writing.validate(document, InputFormat.JSON).isEmpty()) {
                assertThat(reading.validate(document, InputFormat.JSON))
                        .as("seed %d: %s, written with %s, read with %s", seed, document, writer, reader)
                        .isEmpty();
            }
        }
    }

    private ParsedSchema parse(JsonNode schema) {
        return json.parse(schema.toString(), List.of(), true);
    }

    private static JsonNode schema(RandomGenerator random, int depth) {
        ObjectNode schema = JsonText.object();
        int kind = random.nextInt(depth > 0 ? 9 : 4);
        switch (kind) {
            case 0 -> number(random, schema);
            case 1 ->
                schema.put("type", "string").put(random.nextBoolean() ? "maxLength" : "minLength", random.nextInt(3));
            case 2 -> values(random, schema.putArray("enum"));
            case 3 -> {
                ArrayNode types = schema.putArray("type");
                types.add("null").add(random.nextBoolean() ? "integer" : "string");
            }
            case 4 -> object(random, schema, depth);
            case 5 -> {
                schema.put("type", "array").set("items", schema(random, depth - 1));
                schema.put("minItems", random.nextInt(2));
            }
            case 6 -> {
                schema.set("if", schema(random, 0));
                schema.set(random.nextBoolean() ? "then" : "else", schema(random, depth - 1));
            }
            default -> {
                if (random.nextInt(5) == 0) {
                    schema.put("unevaluatedProperties", false);
                } else if (random.nextInt(3) == 0) {
                    object(random, schema, depth);
                }
                ArrayNode branches = schema.putArray(random.nextBoolean() ? "anyOf" : "allOf");
                branches.add(schema(random, depth - 1)).add(schema(random, depth - 1));
            }
        }
        return schema;
    }

    private static void number(RandomGenerator random, ObjectNode schema) {
        schema.put("type", random.nextBoolean() ? "integer" : "number");
        schema.put(random.nextBoolean() ? "minimum" : "exclusiveMinimum", random.nextInt(3));
        if (random.nextBoolean()) {
            schema.put("maximum", random.nextInt(5));
        }
    }

    private static void values(RandomGenerator random, ArrayNode values) {
        for (int count = 0; count <= random.nextInt(3); count++) {
            values.add(document(random, 0));
        }
    }

    private static void object(RandomGenerator random, ObjectNode schema, int depth) {
        schema.put("type", "object");
        for (String name : new String[] {"a", "b", "c"}) {
            if (random.nextBoolean()) {
                schema.withObject("/properties").set(name, schema(random, depth - 1));
            }
            if (random.nextInt(4) == 0) {
                schema.withArray("/required").add(name);
            }
        }
        if (random.nextBoolean()) {
            schema.put("additionalProperties", random.nextBoolean());
        } else if (random.nextInt(3) == 0) {
            schema.put("unevaluatedProperties", false);
        }
    }

    /** The same with one keyword taken away or another put in its place, somewhere. */
    private static JsonNode changed(RandomGenerator random, JsonNode schema) {
        ObjectNode result = schema.deepCopy();
        if (result.has("properties") && random.nextBoolean()) {
            ObjectNode properties = (ObjectNode) result.get("properties");
            String name = properties.fieldNames().next();
            properties.set(name, changed(random, properties.get(name)));
            return result;
        }
        if (result.get("allOf") instanceof ArrayNode parts && random.nextBoolean()) {
            int index = random.nextInt(parts.size());
            parts.set(index, changed(random, parts.get(index)));
            return result;
        }
        ObjectNode other = (ObjectNode) schema(random, 1);
        String keyword = result.fieldNames().next();
        if (random.nextBoolean() && result.size() > 1) {
            result.remove(keyword);
        } else if (other.has(keyword)) {
            result.set(keyword, other.get(keyword));
        }
        return result;
    }

    private static JsonNode document(RandomGenerator random, int depth) {
        int kind = random.nextInt(depth > 0 ? 6 : 4);
        ArrayNode holder = JsonText.array();
        switch (kind) {
            case 0 -> holder.add(random.nextInt(5));
            case 1 -> holder.add(random.nextInt(9) / 2.0);
            case 2 -> holder.add("xyz".substring(0, random.nextInt(4)));
            case 3 -> holder.addNull();
            case 4 -> {
                ArrayNode list = holder.addArray();
                for (int count = random.nextInt(3); count > 0; count--) {
                    list.add(document(random, depth - 1));
                }
            }
            default -> {
                ObjectNode object = holder.addObject();
                for (String name : new String[] {"a", "b", "c", "d"}) {
                    if (random.nextBoolean()) {
                        object.set(name, document(random, depth - 1));
                    }
                }
            }
        }
        return holder.get(0);
    }
}
