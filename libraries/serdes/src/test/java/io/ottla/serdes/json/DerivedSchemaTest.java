package io.ottla.serdes.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.ottla.schemas.JsonText;
import io.ottla.schemas.ParsedSchema;
import io.ottla.schemas.json.JsonSchemaLanguage;
import io.ottla.serdes.registry.InMemoryRegistry;
import io.ottla.serdes.registry.SchemaKind;
import io.ottla.serdes.registry.SchemaText;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.Year;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the serializer writes is valid under the schema that it registers. */
class DerivedSchemaTest {
    private static final String EARLIER =
            "{\"$schema\":\"http://json-schema.org/draft-07/schema#\",\"type\":\"object\","
                    + "\"properties\":{\"note\":{\"type\":\"string\"},\"orderId\":{\"type\":\"integer\"}},\"title\":\"Order\"}";

    private static final String[] LATEST = {"auto.register.schemas=false", "use.latest.version=true"};

    private final String scope = UUID.randomUUID().toString();
    private final InMemoryRegistry registry = InMemoryRegistry.ofScope(scope);

    record Order(@JsonProperty("order_id") long orderId, String note) {}

    record Grown(@JsonProperty("order_id") long orderId, String note, int amount, List<Item> items) {}

    record Scalars(
            byte[] bytes,
            char[] chars,
            char letter,
            Duration took,
            Instant at,
            LocalDateTime local,
            Date date,
            UUID id,
            BigDecimal price,
            Year year,
            OptionalInt count) {}

    record Containers(
            List<String> tags,
            Set<Colour> colours,
            Map<Integer, Item> items,
            int[][] grid,
            Optional<Item> item,
            Object any,
            JsonNode tree) {}

    record Formats(
            @JsonFormat(shape = JsonFormat.Shape.STRING) long big,
            @JsonFormat(shape = JsonFormat.Shape.NUMBER) Instant at,
            @JsonRawValue String raw,
            @JsonIgnore String secret,
            Name name,
            @JsonSerialize(using = ToStringSerializer.class) int code) {}

    @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    record Flat(String firstName, @JsonUnwrapped Item item) {}

    record More(@JsonAnyGetter Map<String, Object> more) {}

    record Dated(
            @JsonFormat(pattern = "yyyy") LocalDateTime local,
            @JsonFormat(shape = JsonFormat.Shape.STRING) Date date) {}

    record Name(@JsonValue String text) {}

    record Chain(Chain next, double weight) {}

    record Floats(float one, double[] some, float[] others) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    interface Event {}

    record Paid(int cents) implements Event {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_OBJECT)
    record Wrapped(int cents) {}

    record Events(
            List<Event> all,

            @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.EXTERNAL_PROPERTY, property = "type")
            Object one) {}

    enum Colour {
        @JsonProperty("red")
        RED,
        GREEN {}
    }

    static class Item {
        public String sku = "a";

        public boolean isSold() {
            return true;
        }
    }

    static class Book extends Item {
        public int pages = 7;
    }

    static class Tree extends ArrayList<Tree> {}

    static Stream<Object> records() {
        Tree tree = new Tree();
        tree.add(new Tree());
        return Stream.of(
                new Order(1, null),
                new Scalars(
                        new byte[] {1},
                        new char[] {'a'},
                        'b',
                        Duration.ofMillis(1500),
                        Instant.EPOCH,
                        LocalDateTime.of(2026, 1, 2, 3, 4),
                        new Date(0),
                        new UUID(1, 2),
                        new BigDecimal("1.50"),
                        Year.of(2026),
                        OptionalInt.empty()),
                new Scalars(null, null, 'b', null, null, null, null, null, null, null, null),
                new Containers(
                        Arrays.asList("a", null),
                        Set.of(Colour.RED, Colour.GREEN),
                        Map.of(1, new Item()),
                        new int[][] {{1}, null},
                        Optional.empty(),
                        5,
                        JsonText.array()),
                new Containers(null, null, Map.of(1, new Book()), null, Optional.of(new Book()), null, null),
                new Formats(1, Instant.EPOCH, "{\"a\":1}", "s", new Name("n"), 7),
                new Flat("a", new Item()),
                new More(Map.of("a", 1)),
                new Chain(new Chain(null, Double.NaN), 1),
                new Floats(Float.POSITIVE_INFINITY, null, null),
                new Floats(1, new double[] {Double.NaN}, null),
                new Floats(1, null, new float[] {Float.NaN}),
                new Paid(1),
                new Dated(LocalDateTime.of(2026, 1, 2, 3, 4), new Date(0)),
                new Wrapped(1),
                new Events(List.of(new Paid(1)), new Order(1, "a")),
                new Book(),
                new Name("n"),
                Colour.GREEN,
                tree,
                "text",
                new byte[] {1},
                Map.of("a", 1),
                List.of(1, "a"));
    }

    @ParameterizedTest
    @MethodSource("records")
    void aRecordFitsItsSchema(Object record) {
        byte[] bytes = serializer().serialize("t", record);

        String schema = registry.latest("t-value").schema().text();
        assertThat(SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
                        .getSchema(schema)
                        .validate(json(bytes), InputFormat.JSON))
                .as("%s by %s", json(bytes), schema)
                .isEmpty();
    }

    @Test
    void theSchemaHasTheWrittenNamesAndTypes() {
        serializer().serialize("t", new Grown(1, null, 2, List.of()));

        JsonNode schema = JsonText.parse(registry.latest("t-value").schema().text());
        assertThat(schema.path("properties").fieldNames())
                .toIterable()
                .containsExactly("order_id", "note", "amount", "items");
        assertThat(schema.at("/properties/note"))
                .hasToString("{\"oneOf\":[{\"type\":\"null\"},{\"type\":\"string\"}]}");
        assertThat(schema.at("/properties/items/oneOf/1/items/oneOf/1/$ref").asText())
                .isEqualTo("#/definitions/Item");
        assertThat(schema.at("/definitions/Item/properties/sold/type").asText()).isEqualTo("boolean");
    }

    @Test
    void theDataOfARecordDoesNotChooseItsSchema() {
        for (List<Object> ofOneClass : List.<List<Object>>of(
                List.of(new Grown(1, "a", 2, List.of(new Item())), new Grown(1, "a", 2, List.of(new Book()))),
                List.of(new Chain(null, 1), new Chain(null, Double.NaN)))) {
            String topic = ofOneClass.get(0).getClass().getSimpleName();
            ofOneClass.forEach(record -> serializer().serialize(topic, record));

            assertThat(registry.latest(topic + "-value").version()).isEqualTo(1);
        }
    }

    @Test
    void aClassMayGainFieldsAfterASubclassAndNaN() {
        record Line(String sku) {}
        record LongerLine(String sku, int count) {}
        record Before(Item item, double weight, Line line) {}
        record After(Item item, double weight, LongerLine line, String more) {}
        serializer().serialize("t", new Before(new Book(), Double.NaN, null));
        serializer().serialize("t", new After(new Item(), 1, null, "m"));

        assertThat(parsed("t", 2).whyItCannotRead(parsed("t", 1))).isEmpty();
    }

    @Test
    void leniencyLetsAClassGainFieldsInBothDirections() {
        class Box {
            public int size = 1;
        }
        class LargerBox extends Box {
            public String label = "a";
        }
        record Before(Box box) {}
        record After(LargerBox box, double more) {}
        serializer().serialize("t", new Before(new Box()));
        serializer().serialize("t", new After(new LargerBox(), 1));

        assertThat(parsed("t", 2).whyItCannotReadLeniently(parsed("t", 1))).isEmpty();
        assertThat(parsed("t", 1).whyItCannotReadLeniently(parsed("t", 2))).isEmpty();
    }

    @Test
    void aNullThatTheSelectedSchemaForbidsIsLeftOut() {
        record Basket(String note, String kept, double price, BigDecimal tax, List<Order> orders) {}
        registry.register("t-value", SchemaText.of(SchemaKind.JSON, """
                {"properties": {"note": {"type": "string"}, "kept": {"type": ["null", "string"]},
                  "orders": {"items": {"oneOf": [{"type": "null"}, {"type": "object", "properties": {"note": {"enum": ["a"]}}}]}}}}"""), false);
        Basket basket = new Basket(
                null, null, 100, new BigDecimal("1.50"), Arrays.asList(new Order(1, null), null, new Order(2, "a")));

        assertThat(json(serializer(LATEST).serialize("t", basket)))
                .isEqualTo("{\"kept\":null,\"price\":100.0,\"tax\":1.50,"
                        + "\"orders\":[{\"order_id\":1},null,{\"order_id\":2,\"note\":\"a\"}]}");
    }

    @Test
    void aNullIsRefusedWhereTheMemberIsRequired() {
        String schema = "{\"properties\":{\"note\":{\"type\":\"string\"}},\"required\":[\"note\"]}";
        registry.register("t-value", SchemaText.of(SchemaKind.JSON, schema), false);

        assertThatThrownBy(() -> serializer(LATEST).serialize("t", new Order(1, null)))
                .hasMessageContainingAll("does not fit", "note");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "auto.register.schemas=true",
                "auto.register.schemas=false",
                "auto.register.schemas=false use.latest.version=true"
            })
    void aSubjectKeepsTheSchemaOfAnEarlierRelease(String settings) {
        registry.register("t-value", SchemaText.of(SchemaKind.JSON, EARLIER), false);

        byte[] bytes = serializer(settings.split(" ")).serialize("t", new Order(1, null));

        assertThat(bytes).startsWith(0, 0, 0, 0, 1);
        assertThat(json(bytes)).isEqualTo("{\"order_id\":1,\"note\":null}");
        assertThat(registry.latest("t-value").version()).isEqualTo(1);
    }

    @Test
    void suchASubjectGetsItsNextVersionInTheSameForm() {
        registry.register("t-value", SchemaText.of(SchemaKind.JSON, EARLIER), false);

        serializer().serialize("t", new Grown(1, null, 2, List.of()));

        assertThat(registry.version("t-value", 2).schema().text())
                .contains("\"orderId\"")
                .doesNotContain("additionalProperties");
    }

    @Test
    void itAlsoKeepsThatSchemaBehindAWrittenOne() {
        registry.register("t-value", SchemaText.of(SchemaKind.JSON, EARLIER), false);
        registry.register("t-value", SchemaText.of(SchemaKind.JSON, "{}"), false);

        assertThat(serializer().serialize("t", new Order(1, "a"))).startsWith(0, 0, 0, 0, 1);
    }

    private ParsedSchema parsed(String topic, int version) {
        return new JsonSchemaLanguage()
                .parse(registry.version(topic + "-value", version).schema().text(), List.of(), true);
    }

    private static String json(byte[] framed) {
        return new String(framed, 5, framed.length - 5, StandardCharsets.UTF_8);
    }

    private JsonSchemaSerializer<Object> serializer(String... more) {
        Map<String, String> settings = new HashMap<>(Map.of("schema.registry.url", "mock://" + scope));
        Stream.of(more).forEach(setting -> settings.put(setting.split("=")[0], setting.split("=")[1]));
        JsonSchemaSerializer<Object> serializer = new JsonSchemaSerializer<>();
        serializer.configure(settings, false);
        return serializer;
    }
}
