package io.ottla.integration.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.serdes.avro.AvroSerde;
import io.ottla.testkit.OttlaCluster;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.SerializationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Serializers and the REST proxy against schemas with rules, metadata, contexts and invalid defaults. */
@Tag("nodes")
@Tag("part:http")
@Timeout(120)
class DataContractsTest {
    private static OttlaCluster cluster;
    private static RegistryHttp http;

    @BeforeAll
    static void start() {
        cluster = OttlaCluster.start();
        http = new RegistryHttp(cluster.httpUrl());
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void encryptionRuleRejectsRecordsInsteadOfWritingClearText() {
        int id = registerString("secret-value", "'ruleSet':{'domainRules':[{'name':'hide','type':'ENCRYPT'}]}")
                .path("id")
                .asInt();
        byte[] clear =
                serde(Map.of("rule.executors.hide.disabled", true)).serializer().serialize("secret", "x");

        for (AvroSerde<Object> serde : List.of(serde(Map.of()), selecting("use.latest.version", true))) {
            assertThatThrownBy(() -> serde.serializer().serialize("secret", "x"))
                    .isInstanceOf(SerializationException.class)
                    .hasMessageContaining("rule 'hide' of type ENCRYPT");
            assertThatThrownBy(() -> serde.deserializer().deserialize("secret", clear))
                    .hasMessageContaining("ENCRYPT");
        }
        produce("secret", id, "'x'").expectError(422, 42207);
    }

    @Test
    void selectsASchemaByMetadataOrGuid() {
        JsonNode first = registerString("major-value", "'metadata':{'properties':{'major':1}}");
        registerString("major-value", "'metadata':{'properties':{'major':2}}");

        for (AvroSerde<Object> serde : List.of(
                selecting("use.latest.with.metadata", "major=1"),
                selecting("use.schema.guid", first.path("guid").asText()))) {
            assertThat(ByteBuffer.wrap(serde.serializer().serialize("major", "x"))
                            .getInt(1))
                    .isEqualTo(first.path("id").asInt());
        }
    }

    /** Puts each topic into the context of its name. */
    public static final class ContextPerTopic {
        public String contextName(String topic) {
            return topic;
        }
    }

    @Test
    void sameIdInTwoContextsMeansTwoSchemas() {
        AvroSerde<Object> serde = serde(Map.of("context.name.strategy", ContextPerTopic.class));

        Map.of("left", "x", "right", 5L).forEach((topic, value) -> {
            byte[] bytes = serde.serializer().serialize(topic, value);
            assertThat(bytes).startsWith(0, 0, 0, 0, 1);
            assertThat(serde.deserializer().deserialize(topic, bytes)).isEqualTo(value);
        });
    }

    @Test
    void proxyReadsAndWritesASchemaWithAnInvalidDefault() {
        http.put("/config/old-value", "{\"validateNewSchemas\":false}").expect(200);
        int id = http.register("old-value", RegistryHttp.avro("a!").replace(":0", ":null"));

        produce("old", id, "{'a':1}").expect(200);

        assertThat(consume("old")).contains("{\"a\":1}");
    }

    @Test
    void proxyNoticesAReplacedReference() {
        for (String field : List.of("x", "y")) {
            http.register(
                    "inner",
                    ("{'type':'record','name':'I','fields':[{'name':'" + field + "','type':'int'}]}")
                            .replace('\'', '"'));
            String outer = "{'schema':'{\\'type\\':\\'array\\',\\'items\\':\\'I\\'}',"
                    + "'references':[{'name':'I','subject':'inner','version':1}]}";
            int id = post("/subjects/outer/versions", RegistryHttp.TYPE, outer)
                    .expect(200)
                    .json()
                    .path("id")
                    .asInt();
            produce("replaced", id, "[{'" + field + "':1}]").expect(200);
            for (String subject : List.of("outer", "inner")) {
                http.delete("/subjects/" + subject).expect(200);
                http.delete("/subjects/" + subject + "?permanent=true").expect(200);
            }
        }
    }

    @Test
    void proxyResolvesAnIdInTheContextOfTheTopicsSubject() {
        http.register("elsewhere", RegistryHttp.avro("a"));
        produce("scoped", http.register(":.c:scoped-value", RegistryHttp.avro("scoped")), "{'scoped':1}")
                .expect(200);
        assertThat(consume("scoped")).contains("{\"scoped\":1}");
    }

    @Test
    void proxyAcceptsNullOnlyIfTheSchemaAllowsIt() {
        int required = http.register("required", RegistryHttp.avro("a"));

        produce("nulls", http.register("nullable", "[\"null\",\"int\"]"), "null")
                .expect(200);
        produce("nulls", required, "null").expectError(400, 400);
        Map.of("{'schema_id':" + required + ",'data':null}", 400, "{'schema_id':" + required + "}", 400, "null", 200)
                .forEach((value, code) -> assertThat(
                                post(records("nulls"), "application/json", "{'value':" + value + "}")
                                        .json()
                                        .path("error_code")
                                        .asInt())
                        .isEqualTo(code));
    }

    private static String records(String topic) {
        return "/v3/clusters/"
                + http.get("/v3/clusters").json().at("/data/0/cluster_id").asText() + "/topics/" + topic + "/records";
    }

    private static RegistryHttp.Answer produce(String topic, int id, String value) {
        return post(
                "/topics/" + topic,
                "application/vnd.kafka.avro.v2+json",
                "{'value_schema_id':" + id + ",'records':[{'value':" + value + "}]}");
    }

    private static JsonNode registerString(String subject, String member) {
        return post("/subjects/" + subject + "/versions", RegistryHttp.TYPE, "{'schema':'\\'string\\''," + member + "}")
                .expect(200)
                .json();
    }

    private static RegistryHttp.Answer post(String path, String type, String body) {
        return http.send(
                http.request(path).header("Content-Type", type).POST(BodyPublishers.ofString(body.replace('\'', '"'))));
    }

    private static AvroSerde<Object> selecting(String name, Object value) {
        return serde(Map.of("auto.register.schemas", false, name, value));
    }

    private static AvroSerde<Object> serde(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("schema.registry.url", cluster.httpUrl());
        AvroSerde<Object> serde = new AvroSerde<>();
        serde.configure(settings, false);
        return serde;
    }

    private static String consume(String topic) {
        return http.send(http.request(records(topic) + "?from=beginning&live=false&value_format=AVRO")
                        .header("Accept", "application/x-ndjson"))
                .text();
    }
}
