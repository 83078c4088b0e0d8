package io.ottla.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.schemas.Framing;
import io.ottla.schemas.SchemaType;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Records that their own schema decodes, in a topic whose subject has another one. */
class ForeignRecordsTest {
    private static final Map<String, String> SCHEMAS = Map.of(
            "payment", "{'type':'record','name':'shop.Payment','fields':[{'name':'n','type':'int'}]}",
            "pay", "{'type':'record','name':'shop.Pay','fields':[{'name':'n','type':'int'}]}",
            "renamed", "{'type':'record','name':'Paid','aliases':['shop.Payment'],'fields':[]}",
            "union", "[{'type':'record','name':'shop.Payment','fields':[]},'string']",
            "int", "'int'",
            "proto", "syntax = 'proto3'; message Payment { int32 n = 1; }",
            "proto-two", "syntax = 'proto3'; message Refund {} message Payment { int32 n = 1; }",
            "proto-other", "syntax = 'proto3'; message Refund {}",
            "json", "{'title':'Payment'}",
            "json-untitled", "{}");

    @ParameterizedTest
    @CsvSource(textBlock = """
            # the topic's schema, the record's, its subject, whether it is listed
            payment, proto, other-value, true
            payment, json, other-value, true
            payment, proto, Payment, true
            payment, pay, other-value, true
            proto-other, proto, other-value, true
            payment, proto, t-value, false
            payment, pay, t-value, false
            payment, pay, :.eu:t-value, false
            payment, pay, shop.Pay, false
            payment, pay, t-shop.Pay, false
            payment, payment, original-value, false
            renamed, payment, original-value, false
            union, payment, payment-value, false
            int, int, other-value, false
            proto-two, proto, other-value, false
            json-untitled, json, other-value, false
            json, json-untitled, other-value, false
            none, proto, other-value, false
            """)
    void aRecordOfAnotherKindOrOfAnotherTopicsTypeIsListed(
            String expected, String own, String subject, boolean listed) {
        RecordDecoder decoder = decoder(expected, own, subject);
        String data = own.startsWith("proto") ? "0x000805" : own.startsWith("json") ? "{}" : "0x02";
        var record = TestRecords.record("t", null, Framing.withId(2, TestRecords.bytes(data)));

        assertThat(decoder.show(record).value().problem()).isNull();
        decoder.checkSchemas();
        assertThat(decoder.isUndecodable(record)).isEqualTo(listed);
    }

    @Test
    void aValueThatShouldNameASchemaIsNoGuessOfANumber() {
        RecordDecoder decoder = decoder("payment", "payment", "t-value");
        decoder.checkSchemas();

        for (String bytes : List.of("0x0000000000000005", "0x0000000002020202")) {
            Payload value = decoder.show(TestRecords.record("t", null, TestRecords.bytes(bytes)))
                    .value();

            assertThat(value.problem()).startsWith("Not decoded");
            assertThat(value.guess()).isNull();
        }
    }

    private static RecordDecoder decoder(String expected, String own, String subjectOfOwn) {
        SchemaCatalog catalog = new SchemaCatalog() {
            @Override
            public Entry byId(String subject, int id) {
                return entry(id, own, subjectOfOwn);
            }

            @Override
            public Entry byGuid(String subject, UUID guid) {
                return EMPTY.byGuid(subject, guid);
            }

            @Override
            public Entry latest(String subject) {
                return SCHEMAS.containsKey(expected) ? entry(1, expected, subject) : EMPTY.latest(subject);
            }
        };
        return new RecordDecoder(Format.AUTO, Format.AUTO, catalog, 1);
    }

    private static SchemaCatalog.Entry entry(int id, String name, String subject) {
        SchemaType type = name.startsWith("proto")
                ? SchemaType.PROTOBUF
                : name.startsWith("json") ? SchemaType.JSON : SchemaType.AVRO;
        String text = SCHEMAS.get(name).replace('\'', '"');
        return new SchemaCatalog.Entry(id, type, text, List.of(), null, false, new TreeMap<>(Map.of(subject, 1)));
    }
}
