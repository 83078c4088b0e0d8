package io.ottla.connect.convert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.TextFormat;
import io.ottla.connect.convert.avro.AvroConverter;
import io.ottla.connect.convert.json.JsonSchemaConverter;
import io.ottla.connect.convert.protobuf.ProtobufConverter;
import io.ottla.schemas.protobuf.ProtobufLanguage;
import io.ottla.serdes.avro.AvroSerializer;
import io.ottla.serdes.json.JsonRecord;
import io.ottla.serdes.json.JsonSchemaSerializer;
import io.ottla.serdes.protobuf.ProtobufSerializer;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.avro.generic.GenericData;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.Test;

/** Data that other producers wrote, and the forms that readers of Confluent's converters expect. */
class ForeignSchemasTest {
    private final Map<String, String> settings =
            new HashMap<>(Map.of("schema.registry.url", "mock://" + UUID.randomUUID()));

    @Test
    void avroAndProtobufKeepDifferentJsonUnionsApart() throws IOException {
        ObjectMapper mapper = new ObjectMapper();
        JsonRecord unions = new JsonRecord(mapper.readTree("""
                {"type": "object", "properties": {
                  "a": {"oneOf": [{"type": "string"}, {"type": "integer"}]},
                  "b": {"oneOf": [{"type": "boolean"}, {"type": "string"}]}}}"""), mapper.valueToTree(Map.of("a", 7, "b", "x")));
        Struct read = read(configured(new JsonSchemaConverter()), write(new JsonSchemaSerializer<>(), unions));
        for (Converter converter : List.of(configured(new AvroConverter()), configured(new ProtobufConverter()))) {
            String topic = converter.getClass().getSimpleName();
            Struct copy = (Struct) converter
                    .toConnectData(topic, converter.fromConnectData(topic, read.schema(), read))
                    .value();

            assertThat(copy.getStruct("a").toString()).endsWith("=7}");
            assertThat(copy.getStruct("b").toString()).endsWith("=x}");
        }
    }

    @Test
    void avroCarriesSchemalessData() {
        Converter avro = configured(new AvroConverter());
        Object value = Map.of("a", Arrays.asList(1, 2L, null, "x"), 7, Map.of(true, 1.5));
        assertThat(avro.toConnectData("t", avro.fromConnectData("t", null, value)))
                .isEqualTo(new SchemaAndValue(null, value));
        assertThat(payload(avro.fromConnectData("t", null, true))).containsExactly(2, 1, 0, 0, 0, 0, 0, 0, 0, 0);
    }

    @Test
    void avroKeepsTheSchemaOfATopLevelValue() {
        Converter avro = configured(new AvroConverter());
        assertThat(payload(avro.fromConnectData("t", Schema.OPTIONAL_STRING_SCHEMA, "a")))
                .containsExactly(2, 2, 'a');
        Map.of(
                        Schema.INT8_SCHEMA,
                        (byte) 3,
                        Decimal.schema(2),
                        new BigDecimal("1.50"),
                        Decimal.builder(1).optional().build(),
                        new BigDecimal("2.5"),
                        Timestamp.SCHEMA,
                        new java.util.Date(5),
                        SchemaBuilder.map(Schema.STRING_SCHEMA, Schema.INT32_SCHEMA)
                                .build(),
                        Map.of("a", 1))
                .forEach((schema, value) -> {
                    String topic = "t" + schema.hashCode();
                    assertThat(avro.toConnectData(topic, avro.fromConnectData(topic, schema, value))
                                    .value())
                            .isEqualTo(value);
                });
    }

    @Test
    void avroKeepsFixedTypesAndANullBesideADefault() {
        var type = new org.apache.avro.Schema.Parser().parse("""
        {"type": "record", "name": "R", "fields": [
          {"name": "hash", "doc": "short", "type": {"type": "fixed", "name": "Hash", "size": 2}},
          {"name": "note", "type": ["string", "null"], "default": "none"}]}""");
        var record = new GenericData.Record(type);
        record.put(0, new GenericData.Fixed(type.getField("hash").schema(), new byte[] {7, 8}));
        Converter avro = configured(new AvroConverter());
        Struct read = read(avro, write(new AvroSerializer<>(), record));
        assertThat(read.get("note")).isNull();
        assertThat(read.schema().version()).isOne();
        assertThat(read.schema().parameters()).containsEntry("io.confluent.connect.avro.field.doc.hash", "short");
        assertThat(payload(avro.fromConnectData("copy", read.schema(), read))).containsExactly(7, 8, 0);
    }

    @Test
    void jsonSchemaMayBeRecursive() throws IOException {
        ObjectMapper mapper = new ObjectMapper();
        JsonRecord tree = new JsonRecord(
                mapper.readTree("""
        {"type": "object", "properties": {"kind": {"enum": ["a", "b"]}, "next": {"$ref": "#"}}}"""), mapper.valueToTree(Map.of("next", Map.of("next", Map.of("kind", "b")))));
        settings.put("json.fail.invalid.schema", "true");
        Converter json = configured(new JsonSchemaConverter());
        Struct read = read(json, write(new JsonSchemaSerializer<>(), tree));
        assertThat(read(json, json.fromConnectData("copy", read.schema(), read)))
                .hasToString("Struct{next=Struct{next=Struct{kind=b}}}");
    }

    @Test
    void theDoublesOfAClassAreNumbersAndNoUnions() {
        record Reading(double value, Float error, Double absent) {}

        Struct read = read(
                configured(new JsonSchemaConverter()), write(new JsonSchemaSerializer<>(), new Reading(1.5, 2f, null)));

        assertThat(read).hasToString("Struct{value=1.5,error=2.0}");
    }

    @Test
    void nestedJsonUnionsAreNotRecursive() throws IOException {
        ObjectMapper mapper = new ObjectMapper();
        JsonRecord nested = new JsonRecord(mapper.readTree("""
                {"oneOf": [{"type": "string"}, {"type": "object", "properties": {"x":
                  {"oneOf": [{"type": "string"}, {"type": "object", "properties": {"y": {"type": "integer"}}}]}}}]}"""), mapper.valueToTree(Map.of("x", Map.of("y", 7))));
        Converter json = configured(new JsonSchemaConverter());
        Struct read = read(json, write(new JsonSchemaSerializer<>(), nested));
        assertThat(read(json, json.fromConnectData("copy", read.schema(), read)).toString())
                .contains("y=7");
    }

    @Test
    void jsonDecimalIsValidUnderItsSchema() {
        settings.put("json.fail.invalid.schema", "true");
        assertThat(payload(
                        configured(new JsonSchemaConverter()).fromConnectData("t", Decimal.schema(0), BigDecimal.ONE)))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("\"AQ==\"");
    }

    @Test
    void protobufIsWrittenBackWithTheSameBytes() throws IOException {
        byte[] written = protobuf();
        Converter converter = configured(new ProtobufConverter());
        Struct read = read(converter, written);
        assertThat(read.toString())
                .contains("pick_0=Struct{delta=-2}", "kind=B", "size=4294967295", "note=Struct{value=n}");
        assertThat(payload(converter.fromConnectData("copy", read.schema(), read)))
                .isEqualTo(payload(written));
    }

    @Test
    void protobufSettingsChangeTheStruct() throws IOException {
        List.of("flatten.unions", "int.for.enums", "wrapper.for.nullables", "enhanced.protobuf.schema.support")
                .forEach(name -> settings.put(name, "true"));
        Struct read = read(configured(new ProtobufConverter()), protobuf());
        assertThat(read.toString()).startsWith("Struct{delta=-2,kind=5").contains("note=n");
        assertThat(read.schema().name()).isEqualTo("p.Tree");
        assertThat(read.schema().field("size").schema().isOptional()).isFalse();
    }

    @Test
    void scrubbedNamesArePercentEncoded() {
        assertThat(Options.of(Map.of("scrub.invalid.names", "true")).name("1a$b-c"))
                .isEqualTo("x1a_24b_c");
    }

    @Test
    void unsupportedSettingIsRefusedByName() {
        settings.put("generalized.sum.type.support", "true");
        assertThatThrownBy(() -> configured(new AvroConverter())).hasMessageContaining("generalized.sum.type.support");
    }

    private byte[] protobuf() throws IOException {
        var message = DynamicMessage.newBuilder(new ProtobufLanguage()
                .parse("""
        syntax = "proto3"; package p; import "google/protobuf/wrappers.proto";
        message Tree {
          enum Kind { A = 0; B = 5; }
          Kind kind = 2; oneof pick { string text = 4; sint32 delta = 9; } fixed32 size = 3;
          repeated Tree children = 7; map<string, int32> by_name = 8; google.protobuf.StringValue note = 10;
          Tree left = 11; Tree right = 12;
        }""", List.of(), false)
                .file()
                .getMessageTypes()
                .get(0));
        TextFormat.merge(
                "kind: B delta: -2 size: 4294967295 children { children { text: 'x' } } by_name { key: 'k' value: 1 }"
                        + " note { value: 'n' } left { right { left { kind: B } } }",
                message);
        return write(new ProtobufSerializer<>(), message.build());
    }

    private <T> byte[] write(Serializer<T> serializer, T value) {
        serializer.configure(settings, false);
        return serializer.serialize("t", value);
    }

    private Converter configured(Converter converter) {
        converter.configure(settings, false);
        return converter;
    }

    private static Struct read(Converter converter, byte[] bytes) {
        return (Struct) converter.toConnectData("t", bytes).value();
    }

    private static byte[] payload(byte[] framed) {
        return Arrays.copyOfRange(framed, 5, framed.length);
    }
}
