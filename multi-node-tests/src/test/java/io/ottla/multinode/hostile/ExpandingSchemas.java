package io.ottla.multinode.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.multinode.harness.JavaClients;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Mallory's small schemas, values and conditions that stand for much memory or time. Each act checks its answers. */
record ExpandingSchemas(String bootstrap, HttpUser mallory) {
    private static final String SUBJECTS = "/subjects/";

    Map<String, Runnable> acts() {
        return Map.of(
                "a decoder", this::readsAValueThatRepeatsALongName,
                "a sample", this::asksForASampleOfAWideSchema,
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

    private void asksForASampleOfAWideSchema() {
        String type = "'string'";
        for (int level = 0; level < 8; level++) {
            String again = level == 0 ? type : "'L" + (level - 1) + "'";
            type = "{'type':'record','name':'L" + level + "','fields':[{'name':'f','type':" + type + "},"
                    + IntStream.range(1, 10)
                            .mapToObj(field -> "{'name':'f" + field + "','type':" + again + "}")
                            .collect(Collectors.joining(","))
                    + "]}";
        }
        String subject = name();
        registered(subject, schema("AVRO", type));

        assertThat(mallory.get("/console/api/sample?subject=" + subject)
                        .path("text")
                        .asText()
                        .length())
                .isBetween(1_000, 4 << 20);
    }

    private void producesBesideAPatternThatBacktracks() {
        String topic = topic();
        registered(topic + "-value", schema("JSON", "{'type':'string','pattern':'^([a-z]+ ?){1,40}$'}"));

        assertThat(produce(topic, "{'data':'" + "a".repeat(60) + "!'}")).contains("400", "steps");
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
