package io.ottla.integration.mirror;

import static io.ottla.clients.KafkaResults.result;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.clients.ClusterClients;
import io.ottla.integration.SmallClusters;
import io.ottla.testkit.OttlaCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/** One of two linked clusters, with the calls that users make. A link is named after its topics' prefix. */
final class Side implements AutoCloseable {
    static final String LINKS = "/kafka/v3/clusters/-/links";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration WITHIN = Duration.ofSeconds(60);

    final OttlaCluster cluster;
    final ClusterClients clients;
    final Admin admin;
    private final Optional<String> login;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    Side() {
        this(SmallClusters.builder().start(), Map.of(), Optional.empty());
    }

    /** Kafka clients use {@code security}; HTTP calls use {@code login}, written as USER:PASSWORD. */
    Side(OttlaCluster cluster, Map<String, String> security, Optional<String> login) {
        this.cluster = cluster;
        this.login = login;
        clients = new ClusterClients(cluster.bootstrapServers(), security);
        admin = clients.admin("test", WITHIN);
    }

    static void soon(ThrowingRunnable check) {
        Awaitility.await()
                .atMost(WITHIN)
                .pollDelay(Duration.ZERO)
                .ignoreExceptions()
                .untilAsserted(check);
    }

    HttpResponse<String> send(String method, String path, Object body) {
        return sendAs(login, method, path, body);
    }

    HttpResponse<String> sendAs(Optional<String> user, String method, String path, Object body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(cluster.httpUrl() + path))
                .header("Content-Type", "application/json")
                .method(
                        method,
                        HttpRequest.BodyPublishers.ofString(
                                body instanceof String text
                                        ? text
                                        : JSON.<JsonNode>valueToTree(body).toString()));
        user.ifPresent(given ->
                request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(given.getBytes(UTF_8))));
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    static JsonNode json(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        try {
            return JSON.readTree(response.body());
        } catch (JsonProcessingException e) {
            throw new AssertionError(response.body(), e);
        }
    }

    JsonNode get(String path) {
        return json(send("GET", path, ""));
    }

    HttpResponse<String> tryLink(String name, Side source, String query, Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "bootstrap.servers",
                source.cluster.bootstrapServers(),
                "topics",
                name + ".*",
                "sync.interval.ms",
                "100",
                "stall.ms",
                "500",
                "schemas.sync.enable",
                "false"));
        settings.putAll(more);
        var configs = settings.entrySet().stream()
                .map(entry -> Map.of("name", entry.getKey(), "value", entry.getValue()))
                .toList();
        return send("POST", LINKS + "?link_name=" + name + query, Map.of("configs", configs));
    }

    JsonNode link(String name, Side source) {
        return json(tryLink(name, source, "", Map.of())).path("data");
    }

    /** Creates a topic with the record {@code a} at the source, and waits until a link of its name mirrors it. */
    void mirror(String name, Side source) {
        mirror(name, source, Map.of());
    }

    void mirror(String name, Side source, Map<String, String> settings) {
        source.create(name, "a");
        json(tryLink(name, source, "", settings));
        awaitRecords(name, "0:a");
        awaitStatus(name, "/state", "MIRRORING");
    }

    /** The result of an action on the topic that has the link's name. */
    JsonNode attempt(String name, String action) {
        return attempt(name, name, action);
    }

    private JsonNode attempt(String link, String topic, String action) {
        return json(send(
                        "POST",
                        LINKS + "/" + link + "/mirrors:" + action,
                        Map.of("mirror_topic_names", List.of(topic))))
                .at("/data/0");
    }

    String act(String name, String action) {
        return actOn(name, name, action);
    }

    String actOn(String link, String topic, String action) {
        JsonNode outcome = attempt(link, topic, action);
        assertThat(outcome.path("error_code").isNull()).as(outcome.toString()).isTrue();
        return outcome.path("message").asText();
    }

    void awaitLink(String name, String pointer, String expected) {
        soon(() -> {
            JsonNode link = get(LINKS + "/" + name);
            assertThat(link.at(pointer).asText()).as(link.toString()).contains(expected);
        });
    }

    /** Returns when the link's keeper has run a whole round that began after this call. Each round mirrors one new topic. */
    void awaitRounds(String link, Side source) {
        for (int round = 0; round < 3; round++) {
            String topic = link + "-" + UUID.randomUUID();
            source.create(topic);
            soon(() -> assertThat(result(admin.listTopics().names())).contains(topic));
        }
    }

    String metrics() {
        return send("GET", "/metrics", "").body();
    }

    void configure(String topic, String name, String value) {
        var change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        result(admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(change)))
                .all());
    }

    String setting(String topic, String name) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return result(admin.describeConfigs(List.of(resource)).all())
                .get(resource)
                .get(name)
                .value();
    }

    ListOffsetsResult.ListOffsetsResultInfo latest(String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        return result(admin.listOffsets(Map.of(partition, OffsetSpec.latest())).partitionResult(partition));
    }

    void commit(String group, String topic, OffsetAndMetadata offset) {
        result(admin.alterConsumerGroupOffsets(group, Map.of(new TopicPartition(topic, 0), offset))
                .all());
    }

    Map<TopicPartition, Long> committed(String group) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        result(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
                .forEach((partition, offset) -> offsets.put(partition, offset.offset()));
        return offsets;
    }

    void awaitStatus(String name, String pointer, String expected) {
        soon(() -> {
            JsonNode status = get(LINKS + "/" + name + "/mirrors/" + name);
            assertThat(status.at(pointer).asText()).as(status.toString()).contains(expected);
        });
    }

    void deleteLinks() {
        get(LINKS)
                .findValuesAsText("link_name")
                .forEach(name -> json(send("DELETE", LINKS + "/" + name + "?force=true", "")));
    }

    void create(String topic, String... values) {
        result(admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all());
        write(topic, values);
    }

    void write(String topic, String... values) {
        try (var producer = clients.producer("test", Map.of())) {
            for (String value : values) {
                write(producer, topic, value);
            }
        }
    }

    static void write(Producer<byte[], byte[]> producer, String topic, String value) {
        result(producer.send(new ProducerRecord<>(topic, 0, null, value.getBytes(UTF_8))));
    }

    /** A producer with an open transaction that holds the value. */
    Producer<byte[], byte[]> begin(String topic, String value) {
        var producer = clients.producer("test", Map.of("transactional.id", topic, "transaction.timeout.ms", 600_000));
        producer.initTransactions();
        producer.beginTransaction();
        write(producer, topic, value);
        return producer;
    }

    /** Waits until the committed records of partition 0 are these, written as OFFSET:VALUE. */
    void awaitRecords(String topic, String... expected) {
        TopicPartition partition = new TopicPartition(topic, 0);
        soon(() -> {
            assertThat(result(admin.listTopics().names())).contains(topic);
            try (var consumer = clients.consumer(
                    "test",
                    Map.of(
                            "isolation.level",
                            "read_committed",
                            "auto.offset.reset",
                            "earliest",
                            "fetch.max.wait.ms",
                            10))) {
                consumer.assign(List.of(partition));
                List<String> found = new ArrayList<>();
                while (consumer.position(partition)
                        < consumer.endOffsets(List.of(partition)).getOrDefault(partition, 0L)) {
                    consumer.poll(Duration.ofMillis(50))
                            .forEach(record -> found.add(record.offset() + ":" + new String(record.value(), UTF_8)));
                }
                assertThat(found).containsExactly(expected);
            }
        });
    }

    /** Commits for the group that has the topic's name. */
    void commit(String topic, long offset) {
        result(admin.alterConsumerGroupOffsets(
                        topic, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset, "note")))
                .all());
    }

    void awaitCommitted(String topic, long offset) {
        soon(() -> assertThat(result(admin.listConsumerGroupOffsets(topic).partitionsToOffsetAndMetadata()))
                .containsEntry(new TopicPartition(topic, 0), new OffsetAndMetadata(offset, "note")));
    }

    @Override
    public void close() {
        clients.close();
        cluster.close();
    }
}
