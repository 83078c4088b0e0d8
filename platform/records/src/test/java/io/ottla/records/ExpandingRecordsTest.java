package io.ottla.records;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import io.ottla.limits.fairness.LimitRefusals;
import io.ottla.records.codec.DecodeLimit;
import io.ottla.records.codec.JsonData;
import io.ottla.records.codec.TooLargeData;
import io.ottla.schemas.Framing;
import io.ottla.schemas.SchemaType;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Small records that expand when they are decoded (safety rule X1). */
class ExpandingRecordsTest {
    private static final DecodeLimit LIMIT = new DecodeLimit(1 << 20);
    private static final String LONG = "n".repeat(10_000);
    private static final String REFUSAL =
            "Not decoded: the data expands to more than the limit of 1\\d{3} KiB; raise the heap .*";

    private record OneSchema(SchemaType type, String text, List<Integer> asked) implements SchemaCatalog {
        OneSchema(SchemaType type, String text) {
            this(type, text.replace('\'', '"'), new ArrayList<>());
        }

        @Override
        public Entry byId(String subject, int id) {
            asked.add(id);
            return new Entry(id, type, text, List.of(), null, false, new TreeMap<>());
        }

        @Override
        public Entry byGuid(String subject, UUID guid) {
            return byId(subject, 1);
        }

        @Override
        public Entry latest(String subject) {
            return byId(subject, 1);
        }
    }

    static Stream<Arguments> expanding() {
        String optionals = IntStream.range(2, 200)
                .mapToObj(at -> "optional int32 f" + at + " = " + at + ";")
                .collect(Collectors.joining());
        String wide = "message M { repeated M m = 1; " + optionals + " }";
        byte[] empties = TestRecords.bytes("0x" + "0a00".repeat(1_000));
        byte[] packed = Any.newBuilder()
                .setTypeUrl("x/M")
                .setValue(ByteString.copyFrom(empties))
                .build()
                .toByteArray();
        return Stream.of(
                avro(
                        "long names",
                        "{'type':'record','name':'R','fields':[{'name':'" + LONG + "','type':'null'}]}",
                        "d00f00"),
                avro(
                        "long symbols",
                        "{'type':'enum','name':'E','symbols':['" + LONG + "']}",
                        "d00f" + "00".repeat(1_001)),
                avro("empty records", "{'type':'record','name':'R','fields':[]}", "c0b80200"),
                proto("long names", "message M { repeated M m = 1; int32 " + LONG + " = 2; }", empties),
                proto(
                        "long symbols",
                        "message M { repeated E e = 1; } enum E { " + LONG + " = 0; }",
                        TestRecords.bytes("0x0ae807" + "00".repeat(1_000))),
                proto("wide messages", wide, empties),
                proto(
                        "wide messages in an Any",
                        "import 'google/protobuf/any.proto'; message A { google.protobuf.Any a = 1; }" + wide,
                        Framing.join(
                                new byte[] {0x0a, (byte) (packed.length | 0x80), (byte) (packed.length >> 7)}, packed)),
                Arguments.of("empty objects", new OneSchema(SchemaType.JSON, "{}"), emptyObjects(20_000)));
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource("expanding")
    void isShownAsNotDecoded(String name, OneSchema schema, byte[] data) {
        long refusals = LimitRefusals.DECODED_SIZE.count();

        assertThat(show(schema, LIMIT, data).problem()).matches(REFUSAL);
        assertThat(LimitRefusals.DECODED_SIZE.count()).isGreaterThan(refusals);
        assertThat(show(schema, new DecodeLimit(32 << 20), data).problem()).isNull();
    }

    @Test
    void aLongStringFitsAnyLimit() {
        OneSchema schema = new OneSchema(SchemaType.AVRO, "{'type':'string'}");
        byte[] data = Framing.join(TestRecords.bytes("0xa09c01"), LONG.getBytes(UTF_8));

        assertThat(show(schema, new DecodeLimit(100), data).text()).contains(LONG);
    }

    @Test
    void jsonWhoseTreeIsTooLargeCountsAsText() {
        ConsumerRecord<byte[], byte[]> record = TestRecords.record("t", emptyObjects(4_000), emptyObjects(20_000));
        record.headers().add("first", emptyObjects(4_000)).add("second", emptyObjects(4_000));

        ShownRecord shown = new RecordDecoder(Format.AUTO, Format.AUTO, SchemaCatalog.EMPTY, 1, LIMIT).show(record);

        assertThat(shown.key().json().size()).isEqualTo(4_000);
        assertThat(shown.value().problem()).matches(REFUSAL);
        assertThat(shown.value().json().isTextual()).isTrue();
        assertThat(shown.headers())
                .extracting(header -> header.value().format())
                .containsExactly("json", "text");
    }

    @Test
    void aDecoderKeepsOnlyAsManySchemasAsFitItsLimit() {
        OneSchema schema = new OneSchema(SchemaType.AVRO, "{'type':'int','doc':'" + LONG.repeat(6) + "'}");
        RecordDecoder decoder = new RecordDecoder(Format.AUTO, Format.SCHEMA, schema, 1, LIMIT);

        for (int id : List.of(1, 2, 1, 3, 3, 1)) {
            decoder.show(TestRecords.record("t", null, Framing.withId(id, new byte[1])));
        }

        assertThat(schema.asked()).containsExactly(1, 2, 3, 1);
    }

    @Test
    void neitherDefaultsNorPaddingAreWrittenWithoutEnd() {
        String doubling = "{'type':'record','name':'R0','fields':[{'name':'a','type':'int','default':1}]}";
        for (int level = 1; level < 40; level++) {
            doubling = "{'type':'record','name':'R" + level + "','fields':[{'name':'a','default':{},'type':" + doubling
                    + "},{'name':'b','default':{},'type':'R" + (level - 1) + "'}]}";
        }
        assertTooLarge(doubling, "{}");
        assertTooLarge("{'type':'fixed','name':'F','size':2000000000,'logicalType':'decimal','precision':1}", "1");
    }

    private static void assertTooLarge(String schema, String data) {
        KnownSchema known = new KnownSchema(new OneSchema(SchemaType.AVRO, schema).latest(""));
        assertThatThrownBy(() -> known.write(JsonData.require(data), null)).isInstanceOf(TooLargeData.class);
    }

    private static Payload show(OneSchema schema, DecodeLimit limit, byte[] data) {
        return new RecordDecoder(Format.AUTO, Format.SCHEMA, schema, 1, limit)
                .show(TestRecords.record("t", null, Framing.withId(1, data)))
                .value();
    }

    private static Arguments avro(String name, String items, String hex) {
        return Arguments.of(
                name,
                new OneSchema(SchemaType.AVRO, "{'type':'array','items':" + items + "}"),
                TestRecords.bytes("0x" + hex));
    }

    private static Arguments proto(String name, String text, byte[] message) {
        return Arguments.of(
                name,
                new OneSchema(SchemaType.PROTOBUF, "syntax = 'proto3'; " + text),
                Framing.join(new byte[1], message));
    }

    private static byte[] emptyObjects(int count) {
        return ("[" + "{},".repeat(count - 1) + "{}]").getBytes(UTF_8);
    }
}
