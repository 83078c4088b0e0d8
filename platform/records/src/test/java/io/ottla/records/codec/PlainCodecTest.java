package io.ottla.records.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.NamedSchema;
import io.ottla.schemas.SchemaType;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Protobuf and JSON Schema. */
class PlainCodecTest {
    private static final PlainCodec PROTOBUF = PlainCodec.of(SchemaType.PROTOBUF, """
            syntax = "proto3";
            package shop;
            import "confluent/type/decimal.proto";
            import "google/type/date.proto";
            import "google/protobuf/timestamp.proto";
            message Order { repeated Item items = 1; map<string, Item> by_name = 2; google.protobuf.Timestamp at = 3; }
            message Item { confluent.type.Decimal price = 1; google.type.Date day = 2; int32 count = 3; }
            """, List.of(), false);

    @Test
    void protobufHasDecimalsAndDatesAtAnyDepth() {
        String order =
                "{'items':[{'price':19.99,'day':'2026-12-26','count':1}],'byName':{'a':{'price':-0.50,'count':0}},'at':'2026-12-26T10:00:00Z'}";

        PlainCodec.Data read = PROTOBUF.read(ByteBuffer.wrap(write(PROTOBUF, order, null)), DecodeLimit.OF_NODE);

        assertThat(JsonData.text(read.json())).isEqualTo(order.replace('\'', '"'));
        assertThat(PROTOBUF.write(new PlainCodec.Data(PROTOBUF.sample(), null))).startsWith(0);
    }

    @Test
    void protobufWritesTheNamedMessage() {
        byte[] item = write(PROTOBUF, "{'price':2.56}", "Item");

        assertThat(HexFormat.of().formatHex(item)).isEqualTo("0202" + "0a08" + "0a020100" + "1003" + "1802");
        assertThat(PROTOBUF.read(ByteBuffer.wrap(item), DecodeLimit.OF_NODE).message())
                .isEqualTo("shop.Item");
        assertThatThrownBy(() -> write(PROTOBUF, "{}", "Itme")).hasMessageContaining("[shop.Order, shop.Item]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'items':[{},{'count':'many'}]} | the field items[1].count does not fit
            {'by_name':{'a':{'cuont':1}}} | the field by_name.a.cuont is not in shop.Item
            {'items':[{'price':'cheap'}]} | the field items[0].price must be a decimal
            {'at':'yesterday'} | the field at does not fit
            """)
    void protobufNamesTheFieldThatDoesNotFit(String data, String message) {
        assertThatThrownBy(() -> write(PROTOBUF, data, null)).hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"pattern\":\"[\"}", "{\"minimum\":1,\"exclusiveMinimum\":true}"})
    void aJsonSchemaThatCannotCompileIsNoFaultOfTheData(String property) {
        PlainCodec codec =
                PlainCodec.of(SchemaType.JSON, "{\"properties\":{\"v\":" + property + "}}", List.of(), false);

        assertThatThrownBy(() -> codec.encode(JsonData.require("{\"v\":\"a\"}"), false))
                .isInstanceOf(InvalidSchema.class);
        assertThatThrownBy(codec::requireCheckable).isInstanceOf(InvalidSchema.class);
    }

    @Test
    void protobufHidesNoFieldThatItsSchemaLacks() {
        PlainCodec.Data read =
                PROTOBUF.read(ByteBuffer.wrap(HexFormat.of().parseHex("000a024801")), DecodeLimit.OF_NODE);

        assertThat(read.json().path("items")).hasSize(1);
        assertThat(read.omitted()).contains("[9], which shop.Item lacks");
    }

    @Test
    void jsonSchemaGivesASampleThatFitsAndNamesTheFieldThatDoesNot() {
        PlainCodec codec = PlainCodec.of(SchemaType.JSON, """
                {"type": "object", "properties": {"day": {"type": "string", "format": "date"}, "item": {"$ref": "#/definitions/item"}},
                 "definitions": {"item": {"type": "object", "properties": {"price": {"type": ["null", "number"], "minimum": 1}}}}}
                """, List.of(), false);

        assertThat(new String(codec.write(new PlainCodec.Data(codec.sample(), null)), UTF_8))
                .isEqualTo("{\"day\":\"1970-01-01\",\"item\":{\"price\":1}}");
        assertThatThrownBy(() -> write(codec, "{'item':{'price':'19.99'}}", null))
                .hasMessageContaining("/item/price");
    }

    @Test
    void jsonSchemaFindsAReferenceBelowAnAbsoluteId() {
        PlainCodec codec = PlainCodec.of(
                SchemaType.JSON,
                "{\"$id\":\"https://shop.example/order.json\",\"properties\":{\"total\":{\"$ref\":\"money.json\"}}}",
                List.of(new NamedSchema("money.json", "{\"type\":\"number\"}")),
                false);

        assertThat(write(codec, "{'total':5}", null)).asString(UTF_8).isEqualTo("{\"total\":5}");
        assertThatThrownBy(() -> write(codec, "{'total':'5'}", null)).hasMessageContaining("/total");
    }

    private static byte[] write(PlainCodec codec, String data, String message) {
        return codec.write(new PlainCodec.Data(JsonData.require(data.replace('\'', '"')), message));
    }

    @Test
    void refusesATimestampThatNoCalendarHas() {
        PlainCodec codec = PlainCodec.of(
                SchemaType.PROTOBUF,
                "syntax = 'proto3'; import 'google/protobuf/timestamp.proto'; message M { repeated google.protobuf.Timestamp at = 1; }",
                List.of(),
                true);
        for (String time : List.of("2026-26-12T10:15:00Z", "2026-02-31T10:15:00Z", "2026-02-03T10:75:00Z")) {
            PlainCodec.Data data = new PlainCodec.Data(JsonData.require("{\"at\":[\"" + time + "\"]}"), null);

            assertThatThrownBy(() -> codec.write(data)).hasMessageContainingAll("at[0]", time);
        }
        assertThat(codec.write(
                        new PlainCodec.Data(JsonData.require("{\"at\":[\"2028-02-29T23:59:59.5+01:00\"]}"), null)))
                .isNotEmpty();
    }
}
