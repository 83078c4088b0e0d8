package io.ottla.integration.console;

import static io.ottla.integration.console.ConsoleApiNode.API;
import static io.ottla.integration.console.ConsoleApiNode.LIMIT;
import static io.ottla.integration.console.ConsoleApiNode.WRITTEN_AT;
import static io.ottla.integration.console.ConsoleApiNode.call;
import static io.ottla.integration.console.ConsoleApiNode.get;
import static io.ottla.integration.console.ConsoleApiNode.v3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The console's endpoints that search, decode and write records. {@link ConsoleApiTest} runs them. */
abstract class ConsoleRecordCases {
    @Test
    void searchesWithoutSkippingOrRepeating() throws Exception {
        assertThat(keys("orders", "from=beginning&limit=3")).hasSize(10).doesNotHaveDuplicates();
        assertThat(keys("orders", "from=offset&at=3&partition=1")).containsExactly("k7", "k9");
        assertThat(keys("orders", "from=timestamp&at=" + (WRITTEN_AT + 9))).containsExactly("k9");
        assertThat(keys("orders", "text=order+4")).containsExactly("k4");
        assertThat(keys("orders", "key=k2")).containsExactly("k2");
        assertThat(keys("orders", "from=end")).isEmpty();
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(keys("orders", "limit=2")).containsExactly("k9", "k8"));
        assertThat(get("topics/orders/timeline").findValues("value").stream()
                        .mapToLong(JsonNode::asLong)
                        .sum())
                .isEqualTo(10);
    }

    @Test
    void decodesWhatItCanAndExplainsTheRest() throws Exception {
        call(
                200,
                "admin",
                v3 + "/topics/typed/records",
                "{'partition_id':0,'value':{'type':'AVRO','schema':'\\'long\\'','data':9007199254740993}}");
        assertThat(get("topics/typed/partitions/0/records/0").at("/value/text").asText())
                .isEqualTo("9007199254740993");
        String odd = "topics/odd/partitions/0/records/";
        assertThat(get(odd + 0).toString()).contains("\"truncated\":true").hasSizeLessThan(140_000);
        assertThat(keys("odd", "text=needle")).hasSize(1);
        assertThat(get(odd + 1).at("/value/text").asText()).isEqualTo("ff fe");
        assertThat(get(odd + 2).at("/value/problem").asText()).contains("there is no schema 99");
    }

    @Test
    void mergesPartitionsByTimeInBothDirections() throws Exception {
        assertThat(keys("orders", "from=timestamp&limit=3&at=" + (WRITTEN_AT + 4)))
                .containsExactly("k4", "k5", "k6", "k7", "k8", "k9");
        String older = get("topics/orders/records?limit=7").path("older").asText();
        assertThat(get("topics/orders/records?from=older&cursor=" + older).findValuesAsText("offset"))
                .containsExactly("1", "0", "0");
        assertThat(get("topics/odd/records?from=beginning&text=needle&download=csv")
                        .path("text")
                        .asText())
                .hasSizeGreaterThan(10_000_000);
    }

    @Test
    void writesOnlyWhereTheCallerMayAndNotToOttlasOwnTopics() throws Exception {
        call(
                201,
                "admin",
                v3 + "/acls",
                "{'resource_type':'TOPIC','resource_name':'typed','pattern_type':'LITERAL','principal':'User:carol',"
                        + "'host':'*','operation':'ALL','permission':'ALLOW'}");
        String typed = API + "topics/typed/";
        String letter =
                "{'partition':1,'headers':[{'name':'__connect.errors.topic','text':'orders'}],'value':{'text':'failed'}}";
        String place = "{'records':[" + call(200, "carol", typed + "records", letter) + "]}";

        assertThat(call(200, "carol", typed + "send-back", place).toString()).contains("\"sent\":0", "orders");
        call(
                403,
                "carol",
                typed + "records",
                "{'value':{'format':'same'},'source':{'topic':'orders','partition':0,'offset':0}}");
        call(403, "bob", API + "topics/orders/records", "{}");
        call(409, "admin", API + "topics/__consumer_offsets/records", "{}");
        assertThat(call(400, "admin", typed + "records", "{'key':{'format':'long','text':'1.5'}}")
                        .toString())
                .contains("Key: '1.5' is no long");
        assertThat(keys("orders", "from=beginning")).hasSize(10);
    }

    @Test
    void decodesJsonSchemaAndProtobuf() throws Exception {
        Map<String, String> schemas = Map.of(
                "JSONSCHEMA",
                "{\\'type\\':\\'object\\'}",
                "PROTOBUF",
                "syntax = \\'proto3\\'; message Order { string note = 1; }");
        for (Map.Entry<String, String> schema : schemas.entrySet()) {
            String type = schema.getKey();
            JsonNode written = call(
                    200,
                    "admin",
                    v3 + "/topics/typed/records",
                    "{'partition_id':1,'value':{'type':'" + type + "','subject':'" + type + "','schema':'"
                            + schema.getValue() + "','data':{'note':'first'}}}");
            JsonNode value = get("topics/typed/partitions/1/records/" + written.path("offset"))
                    .path("value");
            assertThat(value.path("format").asText()).isEqualToIgnoringCase(type);
            assertThat(value.path("text").asText()).isEqualTo("{\"note\":\"first\"}");
        }
        assertThat(get("overview").path("has_schemas").asBoolean()).isTrue();
    }

    @Test
    void offersProtobufMessagesAndFindsWhatTheSchemaDoesNotDecode() throws Exception {
        call(201, "admin", v3 + "/topics", "{'topic_name':'money','partitions_count':1}");
        call(
                200,
                "admin",
                "/subjects/money-value/versions",
                "{'schemaType':'PROTOBUF','schema':'syntax = \\'proto3\\'; message Payment { int32 id = 1; } message Refund { string why = 1; }'}");
        String records = API + "topics/money/records";
        call(
                200,
                "admin",
                records,
                "{'key':{'text':'sound'},'value':{'format':'schema','message':'Refund','text':'{}'}}");
        call(200, "admin", records, "{'key':{'text':'plain'},'value':{'text':'{}'}}");

        JsonNode sample = get("sample?subject=money-value&message=Refund");

        assertThat(sample.path("messages")).map(JsonNode::asText).containsExactly("Payment", "Refund");
        assertThat(sample.path("text").asText()).contains("why");
        assertThat(keys("money", "from=beginning&undecodable=true")).containsExactly("plain");
    }

    private static List<String> keys(String topic, String query) throws Exception {
        List<String> keys = new ArrayList<>();
        String cursor = "";
        JsonNode step;
        do {
            step = get("topics/" + topic + "/records?" + query + "&cursor=" + cursor);
            step.path("records")
                    .forEach(record -> keys.add(record.at("/key/text").asText()));
            cursor = step.path("cursor").asText();
        } while (step.path("more").asBoolean());
        return keys;
    }
}
