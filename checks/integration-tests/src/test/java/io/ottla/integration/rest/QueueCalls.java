package io.ottla.integration.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.clients.ClusterClients;
import io.ottla.integration.rest.RestClient.Answer;
import io.ottla.testkit.OttlaCluster;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;

/** A topic and a share group of the same name, as workers reach them through the nodes of a cluster. */
final class QueueCalls {
    final String name;
    final String group;
    final String records;

    private final OttlaCluster nodes;

    /** {@code settings} are names and values of the group's settings. */
    QueueCalls(OttlaCluster nodes, Admin admin, NewTopic topic, String... settings) throws Exception {
        this.nodes = nodes;
        this.name = topic.name();
        this.group = "/v3/clusters/" + admin.describeCluster().clusterId().get() + "/share-groups/" + name;
        this.records = group + "/topics/" + name + "/records";
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < settings.length; i += 2) {
            values.put(settings[i], settings[i + 1]);
        }
        List<AlterConfigOp> changes = new ArrayList<>();
        values.forEach((setting, value) -> changes.add(set(setting, value)));
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, name), changes))
                .all()
                .get();
        // A broker that knows the topic knows the settings too.
        admin.createTopics(List.of(topic)).all().get();
        for (int node = 1; node <= nodes.size(); node++) {
            RestClient client = at(node);
            await().until(() -> client.get("/topics/" + name).status() == 200);
        }
    }

    private static AlterConfigOp set(String name, String value) {
        return new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    }

    RestClient at(int node) {
        return new RestClient(nodes.httpUrl(node));
    }

    void produce(String... values) {
        for (String value : values) {
            nodes.send(name, null, value);
        }
    }

    /** Writes r0, r1 and so on in compressed batches, as a producer with a backlog does. */
    void produceNumbered(int count, int partitions) {
        try (ClusterClients clients = ClusterClients.anonymous(nodes.bootstrapServers());
                var producer = clients.producer("test", Map.of("linger.ms", 50, "compression.type", "lz4"))) {
            for (int i = 0; i < count; i++) {
                producer.send(
                        new ProducerRecord<>(name, i % partitions, null, ("r" + i).getBytes(StandardCharsets.UTF_8)));
            }
        }
    }

    /** Long polls until one brings records. */
    List<JsonNode> lease(int node, String query) {
        List<JsonNode> leased = new ArrayList<>();
        while (leased.isEmpty()) {
            Answer answer = at(node).get(records + "?" + query);
            assertThat(answer.status()).as(answer.raw().body()).isEqualTo(200);
            answer.json().path("data").forEach(leased::add);
        }
        return leased;
    }

    JsonNode leaseOne(int node) {
        List<JsonNode> leased = lease(node, "");
        assertThat(leased).hasSize(1);
        return leased.get(0);
    }

    JsonNode pollNow(int node) {
        Answer answer = at(node).get(records + "?timeout_ms=0");
        assertThat(answer.status()).as(answer.raw().body()).isEqualTo(200);
        return answer.json().path("data");
    }

    Answer say(int node, JsonNode record, String verb) {
        return at(node).post(group + "/receipts/" + record.path("receipt").asText() + "/" + verb, "");
    }

    void settle(int node, JsonNode record, String verb) {
        Answer answer = say(node, record, verb);
        assertThat(answer.status()).as(answer.raw().body()).isEqualTo(200);
    }

    /** The error codes of accepting all in one request. */
    List<Integer> acceptAll(int node, List<JsonNode> leased) {
        String entries = leased.stream()
                .map(record -> "{\"receipt\":" + record.path("receipt") + "}")
                .collect(Collectors.joining(","));
        return at(node)
                .post(group + "/acknowledgements", "{\"acknowledgements\":[" + entries + "]}")
                .json()
                .path("data")
                .findValues("error_code")
                .stream()
                .map(JsonNode::asInt)
                .toList();
    }

    /** The record's value, and how often it was delivered. */
    static String delivery(JsonNode record) {
        return record.at("/value/data").asText() + " "
                + record.path("delivery_count").asInt();
    }

    /** The reason that an empty answer gives. */
    String whyEmpty(int node) {
        Answer answer = at(node).get(records + "?timeout_ms=0");
        assertThat(answer.json().path("data")).as(answer.raw().body()).isEmpty();
        return answer.json().path("empty_reason").asText(answer.raw().body());
    }

    JsonNode describe(int node) {
        Answer answer = at(node).get(group + "/topics/" + name);
        assertThat(answer.status()).as(answer.raw().body()).isEqualTo(200);
        return answer.json();
    }

    static void assertRefused(Answer answer, int code, String words) {
        assertThat(answer.errorCode()).as(answer.raw().body()).isEqualTo(code);
        assertThat(answer.status()).isEqualTo(code < 1_000 ? code : code / 100);
        assertThat(answer.json().path("message").asText()).contains(words);
    }
}
