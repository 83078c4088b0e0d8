package io.ottla.multinode.hostile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.multinode.harness.Form;
import io.ottla.multinode.harness.JavaClients;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Mallory's small schemas, values and conditions that stand for much memory or time. Each act checks its answers. */
record ExpandingSchemas(String bootstrap, HttpUser mallory, HttpUser alice) {
    private static final String SUBJECTS = "/subjects/";

    Map<String, Runnable> acts() {
        return Map.of(
                "a decoder", this::readsAValueThatRepeatsALongName,
                "a sample and a comparison", this::samplesAndComparesAWideSchema,
                "a schema's pattern", this::producesBesideAPatternThatBacktracks,
                "references", this::refersToOneSchemaUnderManyNames,
                "parsed schemas", this::hasManySchemasParsed,
                "a full registry", this::fillsTheRegistry,
                "a condition", this::searchesByALongCondition);
    }

    private void readsAValueThatRepeatsALongName() {
        String topic = topic();
        String item = "{'type':'record','name':'R','fields':[{'name':'" + "n".repeat(30_000) + "','type':'null'}]}";
        int id = registered(topic + "-value", schema("AVRO", "{'type':'array','items':" + item + "}"));
        // The array claims 49,000 items.
        byte[] value = ByteBuffer.allocate(9)
                .put((byte) 0)
                .putInt(id)
                .put(new byte[] {(byte) 0xd0, (byte) 0xfd, 0x05, 0})
                .array();
        produce(topic, "{'type':'BINARY','data':'" + Base64.getEncoder().encodeToString(value) + "'}");

        assertThat(mallory.get("/console/api/topics/" + topic + "/records?from=beginning")
                        .at("/records/0/value/problem")
                        .asText())
                .startsWith("Not decoded");
    }

    private void samplesAndComparesAWideSchema() {
        String subject = name();
        registered(subject, wide("'string'"));

        assertThat(mallory.get("/console/api/sample?subject=" + subject)
                        .path("text")
                        .asText()
                        .length())
                .isBetween(1_000, 4 << 20);
        assertThat(register(subject, wide("'int'")).body()).contains("TYPE_MISMATCH");
    }

    /** Its innermost type is used a hundred million times. */
    private static ObjectNode wide(String innermost) {
        String type = innermost;
        for (int level = 0; level < 8; level++) {
            String again = level == 0 ? type : "'L" + (level - 1) + "'";
            type = "{'type':'record','name':'L" + level + "','fields':[{'name':'f','type':" + type + "},"
                    + IntStream.range(1, 10)
                            .mapToObj(field -> "{'name':'f" + field + "','type':" + again + "}")
                            .collect(Collectors.joining(","))
                    + "]}";
        }
        return schema("AVRO", type);
    }

    private void producesBesideAPatternThatBacktracks() {
        String topic = topic();
        registered(topic + "-value", schema("JSON", "{'type':'string','pattern':'^([a-z]+ ?){1,40}$'}"));

        String record = json("{'value':{'data':'" + "a".repeat(60) + "!'}}");
        List<CompletableFuture<HttpResponse<String>>> all = Stream.generate(
                        () -> mallory.start("POST", "$C/topics/" + topic + "/records", record, BodyHandlers.ofString()))
                .limit(Form.of(4, 100))
                .toList();

        assertThat(alice.call("POST", "$C/topics/orders/records", "{}").body()).contains("\"error_code\":200");
        assertThat(all)
                .allSatisfy(one -> assertThat(one.join().body())
                        .contains("400")
                        .containsAnyOf("steps", "a pattern takes more than"));
    }

    private void refersToOneSchemaUnderManyNames() {
        String part = name();
        registered(part, schema("JSON", "{'examples':[" + "{},".repeat(100_000) + "{}]}"));
        ObjectNode whole = schema("JSON", "{}");
        IntStream.range(0, 1_000)
                .forEach(name -> whole.withArray("references")
                        .addObject()
                        .put("name", "n" + name)
                        .put("subject", part)
                        .put("version", 1));

        assertThat(register(name(), whole).body()).contains("42209", "with its references");
    }

    private void hasManySchemasParsed() {
        String subject = name();
        registered(subject, schema("JSON", "{}"));
        for (int number = 0; number < 200; number++) {
            ObjectNode schema = schema("JSON", "{'examples':[" + "{},".repeat(20_000) + number + "]}");

            assertThat(mallory.call("POST", SUBJECTS + subject, schema.toString())
                            .body())
                    .contains("40403");
        }
    }

    private void fillsTheRegistry() {
        String subject = name();
        int taken = 0;
        HttpResponse<String> last;
        do {
            last = register(subject + "-" + taken, schema("JSON", "{'title':'" + "t".repeat(900_000) + taken + "'}"));
        } while (last.statusCode() == 200 && ++taken < 400);

        assertThat(last.body()).contains("42209", "is full");
        assertThat(alice.call(
                                "POST",
                                SUBJECTS + name() + "/versions",
                                schema("AVRO", "'int'").toString())
                        .statusCode())
                .isEqualTo(200);
        await().untilAsserted(() -> assertThat(
                        alice.call("GET", "/console/api/problems", "").body())
                .contains("refused more schemas of User:mallory"));
        List<CompletableFuture<HttpResponse<Void>>> lists = Stream.generate(
                        () -> mallory.start("GET", "/schemas", "", BodyHandlers.discarding()))
                .limit(6)
                .toList();
        assertThat(lists.stream().map(list -> list.join().statusCode()))
                .contains(200)
                .isSubsetOf(200, 503);
        assertThat(alice.get("/schemas?subjectPrefix=" + subject)).hasSize(taken);
        for (int number = 0; number < taken; number++) {
            mallory.call("DELETE", SUBJECTS + subject + "-" + number, "");
            mallory.call("DELETE", SUBJECTS + subject + "-" + number + "?permanent=true", "");
        }
        registered(subject, schema("JSON", "{'title':'" + "t".repeat(900_000) + "'}"));
    }

    private void searchesByALongCondition() {
        HttpResponse<String> response = mallory.call(
                "GET", "/console/api/topics/" + topic() + "/records?where=a%3Db" + "+".repeat(150_000) + "c", "");

        assertThat(response.statusCode()).isEqualTo(400);
    }

    private String produce(String topic, String value) {
        return mallory.call("POST", "$C/topics/" + topic + "/records", json("{'value':" + value + "}"))
                .body();
    }

    private int registered(String subject, ObjectNode schema) {
        HttpResponse<String> response = register(subject, schema);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return HttpUser.parse(response.body()).path("id").asInt();
    }

    private HttpResponse<String> register(String subject, ObjectNode schema) {
        return mallory.call("POST", SUBJECTS + subject + "/versions", schema.toString());
    }

    private static ObjectNode schema(String type, String text) {
        return JsonNodeFactory.instance.objectNode().put("schemaType", type).put("schema", json(text));
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private String topic() {
        String topic = name();
        JavaClients.createTopic(bootstrap, topic, 1, Map.of());
        return topic;
    }

    private static String name() {
        return "tenant-" + System.nanoTime();
    }
}
