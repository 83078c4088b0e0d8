package io.ottla.http.rest.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.records.codec.DecodeLimit;
import io.ottla.records.codec.JsonData;
import io.ottla.records.codec.TooLargeData;
import io.ottla.records.codec.UnfitData;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.avro.Schema;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Avro's library believes what bytes and schemas claim (safety rule X1). */
class AvroCodecTest {
    private static final DecodeLimit LIMIT = new DecodeLimit(1 << 20);

    @Test
    void readsWhatItWrites() {
        AvroCodec codec = codec("""
                {'type':'record','name':'R','fields':[{'name':'m','type':{'type':'map','values':{'type':'array','items':
                ['null','boolean','int','long','float','double','string','bytes','R',
                {'type':'fixed','name':'F','size':2},{'type':'enum','name':'E','symbols':['A']}]}}}]}""");
        String data =
                ("{'m':{'a':[null,{'boolean':true},{'int':-1},{'long':2},{'float':1.5},{'double':2.5},{'string':'é'},{'bytes':'b'},"
                                + "{'R':{'m':{}}},{'F':'ab'},{'E':'A'}],'b':[]}}")
                        .replace('\'', '"');

        assertThat(new String(codec.decode(ByteBuffer.wrap(codec.encode(JsonData.require(data))), LIMIT), UTF_8))
                .isEqualTo(data);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'lines':[]} | the field 'email' is missing; Avro's JSON encoding also needs fields that have a default
            {'email':'a','lines':[]} | the field 'email' must be written as null or {"string": ...}
            {'email':{'string':5},'lines':[]} | the field 'email' must be of type string
            {'email':null,'lines':[{'tags':{}},{}]} | the field 'lines[1].tags' is missing
            {'email':null,'lines':[{'tags':{'k':'B'}}]} | the field 'lines[0].tags[k]' must be a symbol of the enum E
            [] | the data must be of type record
            """)
    void namesTheFieldThatDoesNotFit(String data, String reason) {
        AvroCodec codec = codec("""
                {'type':'record','name':'R','fields':[{'name':'email','type':['null','string'],'default':null},
                {'name':'lines','type':{'type':'array','items':{'type':'record','name':'L','fields':[
                {'name':'tags','type':{'type':'map','values':{'type':'enum','name':'E','symbols':['A']}}}]}}}]}""");

        assertThatThrownBy(() -> codec.encode(JsonData.require(data.replace('\'', '"'))))
                .isInstanceOf(UnfitData.class)
                .hasMessageEndingWith(reason);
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
    void refusesASchemaThatExpandsWhateverTheData() {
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
            assertThatThrownBy(() -> decode(schema, "00")).isInstanceOf(TooLargeData.class);
            assertThatThrownBy(() -> codec(schema).encode(JsonData.require("null")))
                    .isInstanceOf(TooLargeData.class);
        }
    }

    private static byte[] decode(String schema, String hex) {
        return codec(schema).decode(ByteBuffer.wrap(HexFormat.of().parseHex(hex)), LIMIT);
    }

    private static AvroCodec codec(String schema) {
        return new AvroCodec(new Schema.Parser().parse(schema.replace('\'', '"')));
    }
}
