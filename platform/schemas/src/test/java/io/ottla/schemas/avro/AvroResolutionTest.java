package io.ottla.schemas.avro;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.schemas.InvalidSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.SchemaCompatibility;
import org.junit.jupiter.api.Test;

class AvroResolutionTest {
    private static final List<Schema.Type> SIMPLE =
            List.of(Schema.Type.INT, Schema.Type.LONG, Schema.Type.DOUBLE, Schema.Type.STRING, Schema.Type.BYTES);

    @Test
    void findsTheFirstProblemThatAvrosLibraryFinds() {
        int compatible = 0;
        for (int seed = 0; seed < 5_000; seed++) {
            Schema reader = new Generator(seed, 1).type(4);
            Schema writer = new Generator(seed, 2).type(4);

            List<AvroResolution.Problem> ours = new AvroResolution().problems(reader, writer);

            List<String> theirs =
                    SchemaCompatibility.checkReaderWriterCompatibility(reader, writer)
                            .getResult()
                            .getIncompatibilities()
                            .stream()
                            .map(found -> found.getType() + " " + found.getMessage())
                            .limit(1)
                            .toList();
            // Within a recursive type, later problems depend on where the walk has begun.
            assertThat(ours.stream()
                            .map(found -> found.type() + " " + found.message())
                            .limit(1))
                    .as("seed %d", seed)
                    .containsExactlyElementsOf(theirs);
            compatible += ours.isEmpty() ? 1 : 0;
        }
        assertThat(compatible).isBetween(1_000, 4_000);
    }

    @Test
    void comparesTheLargestEnumThatMayBeRegistered() {
        List<String> symbols =
                IntStream.range(0, 700_000).mapToObj(number -> "code" + number).toList();
        Schema all = Schema.createEnum("E", null, null, symbols);
        Schema fewer = Schema.createEnum("E", null, null, symbols.subList(1, symbols.size()));

        assertThat(new AvroResolution().problems(all, fewer)).isEmpty();
        assertThat(new AvroResolution().problems(fewer, all))
                .extracting(AvroResolution.Problem::message)
                .containsExactly("[code0]");
    }

    @Test
    void anAliasThatMatchesASecondFieldIsAProblem() {
        Schema both = SchemaBuilder.record("R")
                .fields()
                .requiredInt("full")
                .requiredInt("name")
                .endRecord();
        Schema reader = SchemaBuilder.record("R")
                .fields()
                .name("full")
                .aliases("name")
                .type()
                .intType()
                .noDefault()
                .endRecord();

        assertThat(new AvroResolution().problems(reader, both))
                .singleElement()
                .matches(problem -> problem.message().contains("full match several"));
    }

    @Test
    void aProblemWithAHundredMillionPathsIsListedAHundredTimes() {
        assertThat(new AvroResolution().problems(nested(8, 10, Schema.Type.INT), nested(8, 10, Schema.Type.STRING)))
                .hasSize(100)
                .allMatch(found -> found.path().equals("/fields/0/type".repeat(8)));
        assertThat(new AvroResolution().problems(nested(8, 10, Schema.Type.LONG), nested(8, 10, Schema.Type.INT)))
                .isEmpty();
    }

    @Test
    void aChainOfTypesThatWouldExhaustTheStackIsRefused() {
        Schema chain = nested(50_000, 1, Schema.Type.INT);

        assertThatThrownBy(() -> new AvroResolution().problems(chain, chain))
                .isInstanceOf(InvalidSchema.class)
                .hasMessageContaining("1000 levels");
    }

    @Test
    void aChainThatExhaustsASmallStackBelowTheLimitIsRefusedToo() {
        Schema chain = nested(990, 1, Schema.Type.INT);
        FutureTask<Object> comparison = new FutureTask<>(() -> new AvroResolution().problems(chain, chain));

        new Thread(null, comparison, "small stack", 160 << 10).start();

        assertThatThrownBy(comparison::get).cause().isInstanceOf(InvalidSchema.class);
    }

    private static Schema nested(int levels, int fields, Schema.Type innermost) {
        Schema type = Schema.create(innermost);
        for (int level = 0; level < levels; level++) {
            Schema inner = type;
            type = Schema.createRecord(
                    "L" + level,
                    null,
                    null,
                    false,
                    IntStream.range(0, fields)
                            .mapToObj(field -> new Schema.Field("f" + field, inner))
                            .toList());
        }
        return type;
    }

    /** Two generators with one seed make the same shape, and differ in some details. */
    private static final class Generator {
        private final Random shape;
        private final Random details;
        private final List<Schema> records = new ArrayList<>();
        private int names;

        Generator(int seed, int side) {
            shape = new Random(seed * 7919L);
            details = new Random(seed * 104_729L + side * 15_485_863L);
        }

        Schema type(int depth) {
            int kind = depth == 0 ? 0 : shape.nextInt(9);
            Schema type = switch (kind) {
                case 0 -> Schema.create(SIMPLE.get((shape.nextInt(5) + (differs() ? 1 : 0)) % 5));
                case 1 -> Schema.createArray(type(depth - 1));
                case 2 -> Schema.createMap(type(depth - 1));
                case 3 -> Schema.createEnum(name(), null, null, differs() ? List.of("A") : List.of("A", "B"));
                case 4 -> Schema.createFixed(name(), null, null, differs() ? 4 : 8);
                case 5 -> records.isEmpty() ? record(depth) : records.get(shape.nextInt(records.size()));
                default -> record(depth);
            };
            boolean union = (shape.nextInt(4) == 0) != differs();
            return union
                    ? Schema.createUnion(Schema.create(differs() ? Schema.Type.FLOAT : Schema.Type.NULL), type)
                    : type;
        }

        private Schema record(int depth) {
            Schema record = Schema.createRecord(name(), null, null, false);
            record.addAlias("N" + names);
            records.add(record);
            List<Schema.Field> fields = new ArrayList<>();
            for (int field = shape.nextInt(4); field > 0; field--) {
                Schema.Field made = new Schema.Field((differs() ? "g" : "f") + field, type(depth - 1));
                fields.add(made);
            }
            if (differs()) {
                fields.add(new Schema.Field("added", Schema.create(Schema.Type.INT), null, 0));
            }
            record.setFields(fields);
            return record;
        }

        private String name() {
            return (differs() ? "M" : "N") + ++names;
        }

        private boolean differs() {
            return details.nextInt(20) == 0;
        }
    }

    @Test
    void aProblemNamesItsInnermostField() {
        String text = """
                {"type":"record","name":"R","fields":[{"name":"price","type":
                {"type":"record","name":"P","fields":[{"name":"cents","type":"%s"}]}},{"name":"id","type":"%1$s"}]}""";

        assertThat(new AvroResolution()
                        .problems(
                                new Schema.Parser().parse(text.formatted("int")),
                                new Schema.Parser().parse(text.formatted("long"))))
                .extracting(AvroResolution.Problem::field)
                .containsExactly("cents", "id");
    }
}
