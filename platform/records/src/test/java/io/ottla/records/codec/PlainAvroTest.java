package io.ottla.records.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.schemas.UnfitData;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The bytes are compared with those of Avro's own writer, which gets the value in Avro's JSON encoding. */
class PlainAvroTest {
    private static final String MONEY = "{'type':'bytes','logicalType':'decimal','precision':6,'scale':2}";
    private static final String ORDER =
            "{'type':'record','name':'Order','fields':[{'name':'note','type':['null','string'],'default':null},"
                    + "{'name':'state','type':{'type':'enum','name':'State','symbols':['NEW','PAID']},'default':'PAID'},"
                    + "{'name':'items','type':{'type':'array','items':{'type':'record','name':'Item','fields':[{'name':'price','type':['null',"
                    + MONEY + "]},"
                    + "{'name':'day','type':{'type':'int','logicalType':'date'},'default':0},{'name':'next','type':['null','Item'],'default':null}]}}}]}";

    /** P and C are records with the same fields. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [C,P]      | [P,C]
            ["null",C] | ["null",P,C]
            C          | [P,C]
            [C,"int"]  | [P,"int",C]
            """)
    void dataOfAnEarlierVersionStaysInItsBranch(String earlier, String later) throws IOException {
        UnaryOperator<String> list = type -> "{'type':'array','items':"
                + type.replaceAll("[PC]", "{'type':'record','name':'shop.$0','fields':[{'name':'id','type':'int'}]}")
                + "}";
        Schema newest = schema(list.apply(later));

        byte[] written = new PlainAvro(newest)
                .rewrite(
                        new PlainCodec.Data(JsonData.require(json("[{'id':7}]")), null),
                        new PlainAvro(schema(list.apply(earlier))));

        assertThat(written).isEqualTo(avroBytes(newest, json("[{'shop.C':{'id':7}}]")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'type':'bytes','logicalType':'decimal','precision':6,'scale':2} | 21.84 | '\\b\\u0088'
            {'type':'bytes','logicalType':'decimal','precision':9,'scale':8} | 0.00000001 | '\\u0001'
            {'type':'fixed','name':'F','size':3,'logicalType':'decimal','precision':6,'scale':2} | -0.01 | '\\u00ff\\u00ff\\u00ff'
            {'type':'bytes','logicalType':'big-decimal'} | 1.25 | '\\u0002\\u007d\\u0004'
            {'type':'int','logicalType':'date'} | '2026-12-26' | 20813
            {'type':'int','logicalType':'time-millis'} | '10:15:00' | 36900000
            {'type':'long','logicalType':'time-micros'} | '00:00:00.000001' | 1
            {'type':'long','logicalType':'timestamp-millis'} | '1969-12-31T23:59:59.999Z' | -1
            {'type':'long','logicalType':'timestamp-millis'} | '+292278994-08-17T07:12:55.807Z' | 9223372036854775807
            {'type':'long','logicalType':'timestamp-nanos'} | '1970-01-01T00:00:01.000000002Z' | 1000000002
            {'type':'long','logicalType':'local-timestamp-micros'} | '1970-01-02T00:00:00' | 86400000000
            {'type':'fixed','name':'D','size':12,'logicalType':'duration'} | {'months':97,'days':0,'milliseconds':0} | 'a\\u0000\\u0000\\u0000\\u0000\\u0000\\u0000\\u0000\\u0000\\u0000\\u0000\\u0000'
            {'type':'fixed','name':'U','size':16,'logicalType':'uuid'} | '61616161-6161-6161-6161-616161616162' | 'aaaaaaaaaaaaaaab'
            {'type':'int','connect.name':'io.debezium.time.Date'} | '2026-12-26' | 20813
            {'type':'long','connect.name':'io.debezium.time.MicroTime'} | '00:00:01' | 1000000
            {'type':'long','connect.name':'io.debezium.time.MicroTimestamp'} | '1970-01-02T00:00:00' | 86400000000
            {'type':'long','connect.name':'io.debezium.time.Date'} | 20813 | 20813
            ['null',{'type':'record','name':'io.debezium.data.VariableScaleDecimal','fields':[{'name':'scale','type':'int'},{'name':'value','type':'bytes'}]}] | 123.45 | {'io.debezium.data.VariableScaleDecimal':{'scale':2,'value':'09'}}
            'bytes' | {'base64':'/wA='} | '\\u00ff\\u0000'
            'bytes' | 'ä' | '\\u00c3\\u00a4'
            'float' | 0.1 | 0.1
            'long' | 9007199254740993 | 9007199254740993
            ['null','string'] | 'x' | {'string':'x'}
            ['double','long'] | 9007199254740993 | {'long':9007199254740993}
            ['int','long'] | {'long':5} | {'long':5}
            ['bytes','string'] | {'bytes':'x'} | {'bytes':'x'}
            ['string',{'type':'map','values':'string'}] | {'map':{'string':'x'}} | {'map':{'string':'x'}}
            {'type':'map','values':{'type':'array','items':'boolean'}} | {'a':[true,false],'b':[]} | {'a':[true,false],'b':[]}
            """)
    void showsAndReadsValuesAsPeopleWriteThem(String type, String plain, String avroJson) throws IOException {
        Schema schema = schema("{'type':'record','name':'R','fields':[{'name':'f','type':" + type + "}]}");
        byte[] expected = avroBytes(schema, json("{'f':" + avroJson + "}"));

        assertThat(read(schema, expected)).isEqualTo(json("{'f':" + plain + "}"));
        assertThat(write(schema, "{'f':" + plain + "}")).isEqualTo(expected);
        assertThat(new PlainAvro(schema).write(new PlainCodec.Data(new PlainAvro(schema).sample(), null)))
                .isNotNull();
    }

    @Test
    void takesDefaultsPlainUnionsAndADecimalInAString() {
        Schema schema = schema(ORDER);

        assertThat(read(
                        schema,
                        write(schema, "{'note':{'string':'n'},'items':[{'price':'19.99'},{'price':5,'day':20813}]}")))
                .isEqualTo(
                        json(
                                "{'note':'n','state':'PAID','items':[{'price':19.99,'day':'1970-01-01','next':null},{'price':5.00,'day':'2026-12-26','next':null}]}"));
        assertThat(JsonData.text(new PlainAvro(schema).sample()))
                .isEqualTo(json("{'note':'','state':'NEW','items':[{'price':0.00,'day':'1970-01-01','next':null}]}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'items':[{'price':1},{'price':19.999}]} | the field items[1].price has more than 2 digits after the point
            {'items':[{'price':10000}]} | the field items[0].price has more than 4 digits before the point
            {'items':[{'price':1e999999999}]} | the field items[0].price must be a decimal number
            {'items':[{'price':'19,99'}]} | the field items[0].price must be a decimal number
            {'items':[{'price':1,'next':{}}]} | the field items[0].next.price is missing
            {'items':[{'price':1,'day':'26.12.2026'}]} | the field items[0].day must be a date such as
            {'items':[{'price':1,'day':-3000000000}]} | the field items[0].day must be a whole number of 32 bits
            {'items':[{'price':1,'day':20261226}]} | the field items[0].day must be a date such as
            {'items':[],'state':'LOST'} | the field state must be one of NEW, PAID, not "LOST"
            {'items':[],'note':5} | the field note must be a string, not 5
            {'itmes':[]} | the field itmes is not in the schema, which has note, state, items
            [] | the data must be an object
            {'items':[],'items':[]} | Duplicate field
            """)
    void refusesDataWithThePathOfItsField(String data, String message) {
        assertThatThrownBy(() -> write(schema(ORDER), data))
                .isInstanceOf(UnfitData.class)
                .hasMessageContaining(message);
    }

    @Test
    void readsATimestampInAnyZoneButRoundsNone() {
        Schema schema = schema("{'type':'long','logicalType':'timestamp-millis'}");

        assertThat(read(schema, write(schema, "'2026-12-26 10:15:30.5 +01:00'")))
                .isEqualTo(json("'2026-12-26T09:15:30.500Z'"));
        assertThatThrownBy(() -> write(schema, "'2026-12-26T10:15:30.0001Z'")).hasMessageContaining("more precise");
    }

    @Test
    void anyBytesAreDataOrAreRefused() {
        Random random = new Random(1);
        Schema schema = schema(ORDER);
        byte[] valid = write(schema, "{'note':'n','items':[{'price':1,'next':{'price':2}}]}");
        int refused = 0;
        for (int round = 0; round < 20_000; round++) {
            byte[] bytes = valid.clone();
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            try {
                assertThat(read(schema, bytes)).startsWith("{");
            } catch (UnfitData unfit) {
                refused++;
            }
        }
        assertThat(refused).isBetween(1, 19_999);
        assertThatThrownBy(() -> read(
                        schema("{'type':'array','items':'null'}"),
                        HexFormat.of().parseHex("feffffff0f00")))
                .hasMessageContaining("too many");
    }

    private static byte[] avroBytes(Schema schema, String json) throws IOException {
        Object datum =
                new GenericDatumReader<>(schema).read(null, DecoderFactory.get().jsonDecoder(schema, json));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new GenericDatumWriter<>(schema).write(datum, EncoderFactory.get().directBinaryEncoder(bytes, null));
        return bytes.toByteArray();
    }

    private static String read(Schema schema, byte[] bytes) {
        return JsonData.text(new PlainAvro(schema)
                .read(ByteBuffer.wrap(bytes), DecodeLimit.OF_NODE)
                .json());
    }

    private static byte[] write(Schema schema, String data) {
        return new PlainAvro(schema).write(new PlainCodec.Data(JsonData.require(json(data)), null));
    }

    private static Schema schema(String text) {
        return new Schema.Parser().parse(json(text));
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }
}
