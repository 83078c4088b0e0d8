package io.ottla.connect.convert;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.connect.convert.avro.AvroConverter;
import io.ottla.connect.convert.json.JsonSchemaConverter;
import io.ottla.connect.convert.protobuf.ProtobufConverter;
import io.ottla.serdes.registry.InMemoryRegistry;
import io.ottla.serdes.registry.SchemaKind;
import io.ottla.serdes.registry.SchemaText;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Schemas as generators and older registries have them. Every declared value arrives in its own field. */
class UsualSchemasTest {
    private final Map<String, String> settings =
            new HashMap<>(Map.of("schema.registry.url", "mock://" + UUID.randomUUID()));

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'properties':{'id':{'type':'integer'},'email':{'type':'string'}},'anyOf':[{'required':['email']},{'required':['phone']}]} | {'id':7,'email':'a@b'} | Struct{id=7,email=a@b}
            {'properties':{'id':{'type':'integer'}},'oneOf':[{'properties':{'kind':{'const':'a'},'x':{'type':'integer'}}},{'properties':{'kind':{'const':'b'},'y':{'type':'string'}}}]} | {'id':7,'kind':'b','y':'z'} | Struct{id=7,kind=b,y=z}
            {'$ref':'#/$defs/base','properties':{'b':{'type':'integer'}},'$defs':{'base':{'properties':{'a':{'type':'integer'}}}}} | {'a':1,'b':2} | Struct{a=1,b=2}
            {'allOf':[{'properties':{'a':{'type':'integer'}}},{'oneOf':[{'properties':{'b':{'type':'integer'}}},{'properties':{'c':{'type':'integer'}}}]}]} | {'a':1,'c':2} | Struct{a=1,c=2}
            {'properties':{'color':{'allOf':[{'$ref':'#/definitions/Color'}],'default':'red'}},'definitions':{'Color':{'enum':['red','blue'],'type':'string'}}} | {'color':'blue'} | Struct{color=blue}
            {'$id':'https://example.com/a/order.json','properties':{'n':{'$ref':'https://example.com/a/order.json#/$defs/n'},'m':{'$ref':'order.json#/$defs/n'}},'$defs':{'n':{'type':'integer'}}} | {'n':1,'m':2} | Struct{n=1,m=2}
            {'properties':{'n':{'$ref':'#count'},'m':{'$ref':'#/$defs/a%20b'}},'$defs':{'n':{'$anchor':'count','type':'integer'},'a b':{'type':'boolean'}}} | {'n':1,'m':true} | Struct{n=1,m=true}
            {'properties':{'tags':{'items':{'type':'string'}},'level':{'enum':[1,2]}}} | {'tags':['x'],'level':2} | Struct{tags=[x],level=2}
            {'properties':{'text':{},'object':{},'list':{'type':'array'}}} | {'text':'x','object':{'a':1},'list':[1,'y']} | Struct{text=x,object={'a':1},list=[1, y]}
            {'properties':{'labels':{'type':'object','additionalProperties':{'type':'integer'}},'free':{'type':'object'}}} | {'labels':{'a':1},'free':{'b':'c'}} | Struct{labels={a=1},free={b=c}}
            {'properties':{'day':{'type':'string','anyOf':[{'format':'date'},{'format':'time'}]},'n':{'type':'integer','default':'none'}}} | {'day':'2020-01-01','n':1} | Struct{day=2020-01-01,n=1}
            {'properties':{'a':{'type':['object','array'],'items':{'type':'string'}}}} | {'a':['x','y']} | Struct{a=Struct{io.confluent.connect.json.OneOf.field.1=[x, y]}}
            {'properties':{'data':{'properties':{'id':{'type':'integer'}}}},'oneOf':[{'properties':{'data':{'properties':{'amount':{'type':'number'}}}}}]} | {'data':{'id':1,'amount':2.5}} | Struct{data=Struct{id=1,amount=2.5}}
            {'properties':{'kind':{'type':'string'}},'if':{'required':['kind']},'then':{'properties':{'iban':{'type':'string'}}}} | {'kind':'bank','iban':'DE'} | Struct{kind=bank,iban=DE}
            {'oneOf':[{'properties':{'kind':{'const':'created'},'id':{'type':'integer'}}},{'properties':{'kind':{'const':'deleted'},'id':{'type':'integer'}}}]} | {'kind':'deleted','id':1} | Struct{io.confluent.connect.json.OneOf.field.1=Struct{kind=deleted,id=1}}
            {'properties':{'tree':{'$ref':'#/$defs/Tree'}},'$defs':{'Tree':{'type':'object','additionalProperties':{'$ref':'#/$defs/Tree'}}}} | {'tree':{'a':{'b':{}}}} | Struct{tree={a={'b':{}}}}
            {'anyOf':[{'items':{'type':'integer'}},{'items':{'type':'string'}}]} | ['x'] | Struct{io.confluent.connect.json.OneOf.field.1=[x]}
            {'anyOf':[{'additionalProperties':{'type':'integer'}},{'additionalProperties':{'type':'string'}}]} | {'a':'x'} | Struct{io.confluent.connect.json.OneOf.field.1={a=x}}
            {'anyOf':[{'properties':{'a':{'type':'integer'}}},{'type':'object'}]} | {'z':1} | Struct{io.confluent.connect.json.OneOf.field.1={z=1}}
            {'anyOf':[{'type':'object'},{'properties':{'a':{'type':'integer'}}}]} | {'a':1} | Struct{io.confluent.connect.json.OneOf.field.1=Struct{a=1}}
            {} | {'a':[1,true]} | {a=[1, true]}
            """)
    void jsonSchema(String schema, String record, String expected) {
        byte[] bytes = framed(SchemaKind.JSON, schema, quoted(record).getBytes(UTF_8));
        assertThat(String.valueOf(read(new JsonSchemaConverter(), bytes))).isEqualTo(quoted(expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'string','default':null | 0278 | x
            'long','default':'' | 0e | 7
            {'type':'string','logicalType':'date'} | 0278 | x
            {'type':'string','logicalType':'timestamp-millis'} | 0278 | x
            {'type':'double','logicalType':'decimal','scale':2} | 000000000000f83f | 1.5
            {'type':'long','logicalType':'date'} | 80a0abfef962 | 1700000000000
            """)
    void avro(String type, String hex, String expected) {
        byte[] bytes = framed(
                SchemaKind.AVRO,
                avroRecord("{'name':'a','type':" + type + "}"),
                HexFormat.of().parseHex(hex));
        assertThat(read(new AvroConverter(), bytes)).hasToString("Struct{a=" + expected + "}");
    }

    @Test
    void aSinkReadsOldRecordsWithTheLatestSchemaOnRequest() {
        String first = "{'name':'a','type':'int'}";
        byte[] old = framed(SchemaKind.AVRO, avroRecord(first), new byte[] {2});
        framed(SchemaKind.AVRO, avroRecord(first + ",{'name':'b','type':'string','default':'new'}"), new byte[0]);
        assertThat(read(new AvroConverter(), old)).hasToString("Struct{a=1}");
        settings.put("use.latest.version", "true");
        assertThat(read(new AvroConverter(), old)).hasToString("Struct{a=1,b=new}");
    }

    @Test
    void aRecordThatIsNewerThanTheCachedLatestSchemaKeepsItsFields() {
        settings.put("use.latest.version", "true");
        Converter sink = new AvroConverter();
        String first = "{'name':'a','type':'int'}";
        read(sink, framed(SchemaKind.AVRO, avroRecord(first), new byte[] {2}));
        byte[] newer = framed(
                SchemaKind.AVRO, avroRecord(first + ",{'name':'b','type':'int','default':0}"), new byte[] {2, 4});
        assertThat(sink.toConnectData("t", newer).value()).hasToString("Struct{a=1,b=2}");
    }

    @Test
    void protobufReadsWithTheLatestSchemaToo() {
        String message = "syntax = 'proto3'; message R { int32 a = 1; %s }";
        byte[] old = framed(SchemaKind.PROTOBUF, message.formatted(""), new byte[] {0, 8, 1});
        framed(SchemaKind.PROTOBUF, message.formatted("int32 b = 2;"), new byte[0]);
        settings.put("use.latest.version", "true");
        assertThat(read(new ProtobufConverter(), old)).hasToString("Struct{a=1,b=0}");
    }

    @Test
    void aStructOfAnotherSchemaIsRefused() {
        Schema declared = SchemaBuilder.struct()
                .field("a", Schema.STRING_SCHEMA)
                .field("b", Schema.STRING_SCHEMA)
                .build();
        Schema other = SchemaBuilder.struct()
                .field("b", Schema.STRING_SCHEMA)
                .field("a", Schema.STRING_SCHEMA)
                .build();
        Struct swapped = new Struct(other).put("a", "A").put("b", "B");
        for (Converter converter : List.of(new AvroConverter(), new JsonSchemaConverter(), new ProtobufConverter())) {
            converter.configure(settings, false);
            assertThatThrownBy(() -> converter.fromConnectData("t", declared, swapped))
                    .isInstanceOf(DataException.class)
                    .hasMessageContaining("[a string, b string]");
        }
    }

    private static String avroRecord(String fields) {
        return "{'type':'record','name':'R','fields':[" + fields + "]}";
    }

    private byte[] framed(SchemaKind kind, String schema, byte[] data) {
        int id = InMemoryRegistry.ofScope(settings.get("schema.registry.url").substring("mock://".length()))
                .register("t-value", new SchemaText(kind, quoted(schema), List.of()), false)
                .id();
        return ByteBuffer.allocate(5 + data.length)
                .put((byte) 0)
                .putInt(id)
                .put(data)
                .array();
    }

    private Object read(Converter converter, byte[] bytes) {
        converter.configure(settings, false);
        return converter.toConnectData("t", bytes).value();
    }

    private static String quoted(String text) {
        return text.replace('\'', '"');
    }
}
