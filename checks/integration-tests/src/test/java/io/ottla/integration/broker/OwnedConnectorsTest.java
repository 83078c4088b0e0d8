package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.integration.SmallClusters;
import io.ottla.testkit.OttlaCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Dave owns the connectors, and has no right on the cluster. The Connect user is a super user, so every refusal shows that a client acts as Dave. */
@Tag("long")
@Tag("part:security")
class OwnedConnectorsTest {
    private static final Duration LIMIT = Duration.ofSeconds(120);
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static OttlaCluster cluster;
    private static String v3;

    @BeforeAll
    static void start() throws Exception {
        cluster = SmallClusters.builder()
                .set("listeners", "SASL_PLAINTEXT://127.0.0.1:0")
                .set("sasl.enabled.mechanisms", "PLAIN")
                .set(
                        "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                        SecuredListeners.PLAIN + "user_admin=\"secret\" user_dave=\"secret\";")
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("super.users", "User:admin")
                .set("ottla.connect.user", "admin")
                .set("ottla.connect.password", "secret")
                .set("ottla.connect.exactly.once.source.support", "enabled")
                .set("ottla.connect.offset.flush.interval.ms", "200")
                .set("ottla.connect.value.converter", "org.apache.kafka.connect.storage.StringConverter")
                .start();
        String clusters = call("admin", "GET /v3/clusters", "", "cluster_id");
        v3 = "/v3/clusters/"
                + new ObjectMapper().readTree(clusters).at("/data/0/cluster_id").asText();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void aSinkNeedsItsOwnersRightsOnTheGroupAndTheTopic() {
        createTopic("orders");
        call("admin", "POST " + v3 + "/topics/orders/records", "{'value':{'type':'STRING','data':'x'}}", "\"offset\"");
        grant("DESCRIBE", "TOPIC", "orders");
        configure("sink", DiscardingSink.class, "'topics':'orders'");

        awaitText("sink/status", "GroupAuthorizationException");
        grant("READ", "GROUP", "connect-sink");
        awaitText("sink/status", "TopicAuthorizationException");
        grant("READ", "TOPIC", "orders");

        awaitText("sink/offsets", "\"kafka_offset\":1");

        addAcl("DENY", "READ", "GROUP", "connect-sink");
        call("admin", "POST " + v3 + "/topics/orders/records", "{'value':{'type':'STRING','data':'y'}}", "\"offset\"");
        awaitText("sink/status", "\"trace\":\"org.apache.kafka.common.errors.GroupAuthorizationException");
    }

    @Test
    void anExactlyOnceSourceCommitsOnlyWithItsOwnersRights() {
        createTopic("a-greetings");
        grant("WRITE", "TOPIC", "a-greetings");
        configure("source", GreetingSource.class, "'tasks.max':'1'");

        awaitText("source/status", "TransactionalIdAuthorizationException");
        grant("WRITE", "TRANSACTIONAL_ID", "ottla-connect-source-0");
        awaitText("source/status", "cannot commit the transaction");
        assertThat(awaitText("source/offsets", "offsets")).doesNotContain("greeted");
        grant("WRITE", "TOPIC", "_ottla-connect-offsets");

        awaitText("source/offsets", "greeted");
        assertThat(committedGreetings()).containsExactly("hello");
    }

    private static List<String> committedGreetings() {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", cluster.listener("SASL_PLAINTEXT"),
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", SecuredListeners.PLAIN + "username=admin password=secret;",
                "isolation.level", "read_committed",
                "auto.offset.reset", "earliest");
        TopicPartition partition = new TopicPartition("a-greetings", 0);
        List<String> values = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            await().pollInSameThread().atMost(LIMIT).until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                return !values.isEmpty() && consumer.currentLag(partition).orElse(1) == 0;
            });
        }
        return values;
    }

    private static void configure(String name, Class<?> type, String setting) {
        String config = "{'connector.class':'" + type.getName() + "'," + setting + "}";
        call("admin", "PUT /connectors/" + name + "/config?owner=dave", config, "tasks");
    }

    private static String awaitText(String path, String text) {
        return call("admin", "GET /connectors/" + path, "", text);
    }

    private static void createTopic(String name) {
        call("admin", "POST " + v3 + "/topics", "{'topic_name':'" + name + "','partitions_count':1}", name);
    }

    private static void grant(String operation, String type, String name) {
        addAcl("ALLOW", operation, type, name);
    }

    private static void addAcl(String permission, String operation, String type, String name) {
        String acl = "{'principal':'User:dave','host':'*','pattern_type':'LITERAL','permission':'" + permission
                + "','operation':'%s','resource_type':'%s','resource_name':'%s'}".formatted(operation, type, name);
        call("admin", "POST " + v3 + "/acls", acl, "");
    }

    /** Repeats a request until it succeeds with the expected text, and returns its body. */
    private static String call(String user, String methodAndPath, String body, String expected) {
        String[] line = methodAndPath.split(" ", 2);
        HttpRequest request = HttpRequest.newBuilder(URI.create(cluster.httpUrl() + line[1]))
                .headers("Authorization", SecuredHttpNodes.basic(user + ":secret"), "Content-Type", "application/json")
                .method(line[0], HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                .build();
        AtomicReference<String> result = new AtomicReference<>("");
        await().atMost(LIMIT).untilAsserted(() -> {
            HttpResponse<String> response = CLIENT.send(request, HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as("%s", response.body()).isLessThan(300);
            assertThat(response.body()).contains(expected);
            result.set(response.body());
        });
        return result.toString();
    }
}
