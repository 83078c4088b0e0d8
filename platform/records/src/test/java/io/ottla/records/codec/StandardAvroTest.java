package io.ottla.records.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.schemas.UnfitData;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.io.JsonEncoder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Avro's JSON encoding, beside Avro's own decoder and the plain form. */
class StandardAvroTest {
    private static final DecodeLimit LIMIT = new DecodeLimit(1 << 20);
    private static final PlainCodec ORDER = codec("""
            {'type':'record','name':'R','fields':[{'name':'email','type':['null','string'],'default':null},
              {'name':'lines','type':{'type':'array','items':{'type':'record','name':'L','fields':[
                {'name':'tags','type':{'type':'map','values':{'type':'enum','name':'E','symbols':['A']}}}]}}}]}""");

    @Test
    void readsWhatItWrites() {
        PlainCodec codec = codec("""
                {'type':'record','name':'R','fields':[{'name':'m','type':{'type':'map','values':{'type':'array','items':
                ['null','boolean','int','long','float','double','string','bytes','R',
                {'type':'fixed','name':'F','size':2},{'type':'enum','name':'E','symbols':['A']}]}}}]}""");
        String data =
                ("{'m':{'a':[null,{'boolean':true},{'int':-1},{'long':2},{'float':1.5},{'double':2.5},{'string':'é'},{'bytes':'b'},"
                                + "{'R':{'m':{}}},{'F':'ab'},{'E':'A'}],'b':[]}}")
                        .replace('\'', '"');

        assertThat(new String(codec.decode(ByteBuffer.wrap(codec.encode(JsonData.require(data), false)), LIMIT), UTF_8))
                .isEqualTo(data);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'int'                                                | 7.0
            'int'                                                | 3.0000000000000004
            'long'                                               | 1e3
            'long'                                               | -9223372036854775808
            'float'                                              | '-INF'
            'float'                                              | 0.1
            'double'                                             | 'NaN'
            'double'                                             | 2147483647
            'double'                                             | 1.7e12
            'double'                                             | -0.000012
            'float'                                              | 16777216
            'float'                                              | 1e-9
            'double'                                             | 1e999
            {'type':'string','logicalType':'uuid'}               | 'no UUID'
            {'type':'long','logicalType':'timestamp-millis'}     | 9000000000000000
            ['null',{'type':'bytes','logicalType':'decimal','precision':4,'scale':2}] | {'bytes':'\\u0007Ï€'}
            {'type':'fixed','name':'F','size':2}                 | 'ÿa'
            ['null','string']                                    | {'null':null}
            ['null','string']                                    | {'string':'😀','other':1}
            {'type':'map','values':['int','long']}               | {'a':{'long':1}}
            {'type':'record','name':'R','fields':[{'name':'a','aliases':['b'],'type':'int'}]} | {'b':1}
            {'type':'record','name':'R','fields':[{'name':'a','type':'int'}]}                 | {'a':1,'unknown':2}
            ['null',{'type':'record','name':'n.R','fields':[{'name':'a','type':'boolean'}]}]  | {'n.R':{'a':true}}
            """)
    void agreesWithAvrosOwnJsonEncoding(String schema, String data) throws IOException {
        Schema type = new Schema.Parser().parse(schema.replace('\'', '"'));
        Object datum = new GenericDatumReader<>(type)
                .read(null, DecoderFactory.get().jsonDecoder(type, data.replace('\'', '"')));
        ByteArrayOutputStream binary = new ByteArrayOutputStream();
        new GenericDatumWriter<>(type).write(datum, EncoderFactory.get().directBinaryEncoder(binary, null));
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        JsonEncoder printer = EncoderFactory.get().jsonEncoder(type, text);
        new GenericDatumWriter<>(type).write(datum, printer);
        printer.flush();

        assertThat(codec(schema).encode(json(data), false)).isEqualTo(binary.toByteArray());
        assertThat(codec(schema).decode(ByteBuffer.wrap(binary.toByteArray()), LIMIT))
                .asString(UTF_8)
                .isEqualTo(new String(JsonData.compact(text.toByteArray()).orElseThrow(), UTF_8));
    }

    /** The bytes of a key choose its partition. */
    @ParameterizedTest
    @ValueSource(
            strings = {"{'type':'map','values':'int'}", "{'type':'map','values':'int','avro.java.string':'String'}"})
    void aMapHasTheBytesThatAvroGivesItInAnyOrder(String schema) throws IOException {
        Random random = new Random(1);
        for (int size = 0; size < 200; size++) {
            List<String> members = new ArrayList<>();
            for (int at = 0; at < size % 50; at++) {
                members.add("'" + "ké".substring(random.nextInt(3)) + Integer.toString(random.nextInt(1 << 20), 36)
                        + "_" + at + "':" + at);
            }
            Collections.shuffle(members, random);
            String data = "{" + String.join(",", members) + "}";

            assertThat(codec(schema).encode(json(data), false)).as(data).isEqualTo(byAvro(schema, data));
        }
    }

    private static byte[] byAvro(String schema, String data) throws IOException {
        Schema type = new Schema.Parser().parse(schema.replace('\'', '"'));
        Object datum = new GenericDatumReader<>(type)
                .read(null, DecoderFactory.get().jsonDecoder(type, data.replace('\'', '"')));
        ByteArrayOutputStream binary = new ByteArrayOutputStream();
        new GenericDatumWriter<>(type).write(datum, EncoderFactory.get().directBinaryEncoder(binary, null));
        return binary.toByteArray();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.5", "1.00000006", "1.00000005960464477539062500001"})
    void anIntIsNoFraction(String number) {
        assertThatThrownBy(() -> codec("'int'").encode(json(number), false)).isInstanceOf(UnfitData.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"12.34", "7", "-0.5", "+.5", "12,34", "1,200.5", "1e3", " 12.34 "})
    void refusesADecimalsNumberInQuotes(String number) {
        PlainCodec price = codec("{'type':'bytes','logicalType':'decimal','precision':38,'scale':2}");

        assertThatThrownBy(() -> price.encode(json("'" + number + "'"), true))
                .hasMessageContaining("a number without quotes");
    }

    @Test
    void refusesBytesBeyondTheirPrecision() {
        PlainCodec price = codec("{'type':'bytes','logicalType':'decimal','precision':9,'scale':2}");

        assertThatThrownBy(() -> price.encode(json("'dozen'"), true)).hasMessageContaining("at most 9 digits");
        assertThat(price.encode(json("'\\u0004Ò'"), true)).isEqualTo(price.encode(json("12.34"), true));
        assertThat(price.encode(json("'12.34'"), false)).hasSize(5);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'lines':[]}",
                "{'email':'a','lines':[]}",
                "{'email':{'string':'a'},'lines':[{'tags':{'k':'A'}}]}"
            })
    void bothFormsTakeDefaultsAndUnionsWithoutTheirBranch(String data) {
        assertThat(ORDER.encode(json(data), false)).isEqualTo(ORDER.write(new PlainCodec.Data(json(data), null)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'email':null}                              | the field lines is missing, and has no default
            {'emial':'a','lines':[]}                    | the field emial is not in the schema, which has email, lines
            {'email':{'string':5},'lines':[]}           | the field email must be a string, not 5
            {'email':null,'lines':[{'tags':{}},{}]}     | the field lines[1].tags is missing, and has no default
            {'email':null,'lines':[{'tags':{'k':'B'}}]} | the field lines[0].tags.k must be one of A, not "B"
            []                                          | the data must be an object, not []
            """)
    void bothFormsNameTheFieldThatDoesNotFit(String data, String reason) {
        assertThatThrownBy(() -> ORDER.encode(json(data), false))
                .isInstanceOf(UnfitData.class)
                .hasMessage(reason);
        assertThatThrownBy(() -> ORDER.write(new PlainCodec.Data(json(data), null)))
                .hasMessage(reason);
    }

    @Test
    void refusesOnRequestWhatWouldBeDropped() {
        assertThatThrownBy(() -> ORDER.encode(json("{'email':null,'lines':[{'tags':{},'note':1}]}"), true))
                .hasMessageStartingWith("the field lines[0].note is not in the schema");
        assertThatThrownBy(() -> codec("'bytes'").encode(json("'€'"), true))
                .hasMessageContaining("characters 0 to 255");
    }

    @Test
    void takesNoTextOfADecimalForItsBytes() {
        PlainCodec price = codec("['null',{'type':'bytes','logicalType':'decimal','precision':4,'scale':2}]");

        assertThatThrownBy(() -> price.encode(json("'19.99'"), false)).isInstanceOf(UnfitData.class);
        assertThat(price.encode(json("19.99"), false)).asHexString().isEqualTo("020407CF");
    }

    @Test
    void bothFormsNameTheFieldInWhichTheBytesEnd() {
        byte[] cut = HexFormat.of().parseHex("000202026b");

        assertThatThrownBy(() -> ORDER.decode(ByteBuffer.wrap(cut), LIMIT))
                .hasMessageEndingWith("at the field lines.tags");
        assertThatThrownBy(() -> ORDER.read(ByteBuffer.wrap(cut), LIMIT))
                .hasMessageEndingWith("at the field lines.tags");
    }

    private static JsonNode json(String text) {
        return JsonData.require(text.replace('\'', '"'));
    }

    @Test
    void refusesBytesThatExpand() {
        String named = "{'type':'record','name':'R','fields':[{'name':'" + "n".repeat(10_000) + "','type':'null'}]}";

        assertThatThrownBy(() -> decode("{'type':'array','items':" + named + "}", "d00f00"))
                .isInstanceOf(TooLargeData.class);
        assertThatThrownBy(() -> decode("{'type':'array','items':'null'}", "c09a0c00"))
                .isInstanceOf(TooLargeData.class);
        assertThatThrownBy(() -> decode(
                        "{'type':'record','name':'R','fields':[{'name':'r','type':['null','R']}]}",
                        "02".repeat(100_000)))
                .isInstanceOf(UnfitData.class)
                .hasMessageContaining("more than 500 levels");
    }

    @Test
    void aSchemaThatExpandsCostsOnlyWhereTheDataUsesIt() {
        String doubling = "{'type':'record','name':'R0','fields':[]}";
        for (int level = 1; level < 40; level++) {
            doubling = "{'type':'record','name':'R" + level + "','fields':[{'name':'a','type':" + doubling
                    + "},{'name':'b','type':'R" + (level - 1) + "'}]}";
        }
        String padded =
                "{'type':'record','name':'P','fields':[{'name':'f','type':{'type':'fixed','name':'F','size':16000000}}"
                        + IntStream.range(0, 40)
                                .mapToObj(at -> ",{'name':'f" + at + "','type':'F'}")
                                .collect(Collectors.joining())
                        + "]}";
        for (String unused :
                new String[] {doubling, "{'type':'record','name':'R','fields':[{'name':'r','type':'R'}]}", padded}) {
            String schema = "['null'," + unused + "]";
            assertThat(decode(schema, "00")).asString().isEqualTo("null");
            assertThat(codec(schema).encode(json("null"), false)).containsExactly(0);
            assertThatThrownBy(() -> decode(schema, "02")).isInstanceOf(UnfitData.class);
        }
    }

    private static byte[] decode(String schema, String hex) {
        return codec(schema).decode(ByteBuffer.wrap(HexFormat.of().parseHex(hex)), LIMIT);
    }

    private static PlainCodec codec(String schema) {
        return new PlainAvro(new Schema.Parser().parse(schema.replace('\'', '"')));
    }
}
