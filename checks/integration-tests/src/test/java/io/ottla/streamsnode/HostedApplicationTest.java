package io.ottla.streamsnode;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.streamsnode.host.ApplicationHost;
import io.ottla.streamsnode.wire.Registration;
import io.ottla.streamsnode.wire.Wire;
import io.ottla.testkit.OttlaCluster;
import io.ottla.web.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Applications run beside the second of two nodes, and all requests go to the first. */
@Timeout(180)
@Tag("system")
@Tag("part:streams")
class HostedApplicationTest {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final long MINUTE = System.currentTimeMillis() / 60_000 * 60_000;
    private static OttlaCluster cluster;
    private static Admin admin;
    private static Path data;

    private final String id = "app" + UUID.randomUUID();
    private final Properties settings = new Properties();
    private final List<ApplicationHost> hosts = new ArrayList<>();

    @TempDir
    Path folder;

    @BeforeAll
    static void startCluster() throws Exception {
        cluster = OttlaCluster.builder()
                .brokers(2)
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("allow.everyone.if.no.acl.found", "true")
                .set("offsets.topic.replication.factor", "1")
                .set("offsets.topic.num.partitions", "1")
                .set("transaction.state.log.replication.factor", "1")
                .set("transaction.state.log.min.isr", "1")
                .set("transaction.state.log.num.partitions", "1")
                .start();
        admin = Admin.create(connection());
        data = Path.of(admin.describeLogDirs(List.of(2))
                .allDescriptions()
                .get()
                .get(2)
                .keySet()
                .iterator()
                .next());
        while (!data.endsWith("broker-2")) {
            data = data.getParent();
        }
    }

    @AfterAll
    static void stopCluster() {
        admin.close();
        cluster.close();
    }

    @BeforeEach
    void createInput() throws Exception {
        admin.createTopics(List.of(new NewTopic(id, 2, (short) 2))).all().get();
    }

    @AfterEach
    void stopHosts() {
        hosts.forEach(ApplicationHost::close);
    }

    @Test
    void anotherNodeDescribesQueriesFollowsAndStops() throws Exception {
        write("a", "b & c", "b & c", "d");
        KafkaStreams streams = start(counter());
        awaitFields("/stores/counts", "value", "1", "2", "1");
        awaitFields("/stores/counts?key=b+%26+c", "value", "2");
        awaitFields("/stores/counts?key=absent", "value");
        awaitFields("/stores/counts?key=YQ%3D%3D&base64=true", "base64", "YQ==", "AAAAAAAAAAE=");
        awaitFields("/stores/counts?from=b&to=d", "key", "b & c", "d");
        awaitFields("/stores/counts?limit=2", "truncated", "true");
        awaitFields("/stores/minutes?key=a&since=" + MINUTE, "end", String.valueOf(MINUTE + 60_000));
        awaitFields("/stores/minutes?since=" + (MINUTE + 1), "value");
        awaitFields("/stores/visits?key=d", "start", String.valueOf(MINUTE));
        awaitFields("", "type", "source", "processor", "processor", "processor");
        awaitFields("", "node", "2");
        awaitBody(cluster.httpUrl(1) + "/streams/applications", 200, id);
        awaitBody(url("/stores/count"), 404, "choose from [counts, minutes, visits]");
        awaitBody(url("/stores/counts?kye=a"), 400, "Unknown parameter");
        awaitBody(url("/stores/counts?since=noon"), 400, "milliseconds");

        var feed = await().until(
                        () -> HTTP.send(
                                request("GET", url("/stores/minutes/changes?key=f")),
                                HttpResponse.BodyHandlers.ofLines()),
                        response -> response.statusCode() == 200);
        try (Stream<String> body = feed.body()) {
            var lines = body.iterator();
            assertThat(lines.next()).isEmpty();
            write("e", "f");
            String first = await().until(lines::next, line -> !line.isEmpty());
            JsonNode change = Json.mapper().readTree(first);
            assertThat(change.path("key").asText()).isEqualTo("f");
            assertThat(change.path("value").asLong()).isPositive();
            assertThat(change.at("/window/start").asLong()).isEqualTo(MINUTE);
        }

        await().untilAsserted(() -> {
            send("DELETE", url(""));
            assertThat(streams.state()).isEqualTo(KafkaStreams.State.NOT_RUNNING);
        });
        awaitBody(url(""), 404, "is not running");
    }

    @Test
    void aStandbyAnswersWhenTheActiveCopyIsUnreachable() throws Exception {
        write("a", "b", "c", "d");
        start(counter());
        awaitFields("/stores/counts", "value", "1", "1", "1", "1");
        Files.delete(registrationFile());
        start(counter());
        await().untilAsserted(() -> {
            JsonNode result =
                    Json.mapper().readTree(send("GET", url("/stores/counts")).body());
            assertThat(result.findValuesAsText("key")).containsExactly("a", "b", "c", "d");
            assertThat(result.path("stale").asBoolean()).isTrue();
        });
        awaitBody(url("/stores/counts?stale=false"), 503, "moving or restoring");
    }

    @Test
    void aFailureOnTheStreamThreadIsTheReason() throws Exception {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(id).foreach((key, value) -> {
            throw new IllegalStateException(
                    "thrown on " + Thread.currentThread().getName());
        });
        write("a");
        start(builder);
        awaitBody(url(""), 200, "\"state\":\"ERROR\"");
        awaitBody(url(""), 200, "thrown on " + id + "-");
        assertThat(hosts.get(0).hasFailed()).isTrue();
        await().untilAsserted(() -> {
            send("DELETE", url(""));
            assertThat(hosts.get(0).failure()).isEmpty();
        });
    }

    @Test
    void anInstanceThatStopsPollingAnswersAsStale() throws Exception {
        settings.put("max.poll.interval.ms", 3000);
        CompletableFuture<Boolean> release = new CompletableFuture<>();
        StreamsBuilder builder = new StreamsBuilder();
        var input = builder.stream(id);
        input.groupByKey().count(Materialized.as("counts"));
        input.foreach((key, value) -> release.join());
        write("a");
        try {
            start(builder);
            awaitFields("/stores/counts?key=a", "stale", "true");
            awaitBody(url("/stores/counts?key=a&stale=false"), 503, "moving or restoring");
        } finally {
            release.complete(true);
        }
    }

    @Test
    void aStandbyOfASourceTableAnswers() throws Exception {
        settings.put("topology.optimization", "all");
        write("a", "b");
        start(table());
        awaitFields("/stores/rows", "key", "a", "b");
        Files.delete(registrationFile());
        start(table());
        awaitFields("/stores/rows", "stale", "true");
        awaitFields("/stores/rows", "key", "a", "b");
    }

    @Test
    void callersNeedRightsOnTheGroupAndTheChangelogButNotOnTheCluster() throws Exception {
        write("a");
        start(counter());
        awaitFields("/stores/counts", "value", "1");
        String list = cluster.httpUrl(1) + "/streams/applications";
        // The other tests do not need this right either.
        deny(AclOperation.DESCRIBE, ResourceType.CLUSTER, "kafka-cluster");
        deny(AclOperation.READ, ResourceType.TOPIC, id + "-counts-changelog");
        deny(AclOperation.DELETE, ResourceType.GROUP, id);
        deny(AclOperation.READ, ResourceType.TOPIC, id + "-visits-changelog");
        // The node applies ACLs in order, so after the last one it has them all.
        awaitBody(url("/stores/visits"), 403, "READ on topic");
        awaitBody(url("/stores/counts/changes"), 403, "READ on topic");
        awaitFields("/stores/minutes", "value", "1");
        assertThat(send("DELETE", url("")).statusCode()).isEqualTo(403);
        awaitBody(list, 200, id);

        awaitBody(url(""), 200, "\"topics\":[\"" + id + "\"]");
        deny(AclOperation.DESCRIBE, ResourceType.TOPIC, id);
        awaitBody(url(""), 200, "\"type\":\"source\",\"topics\":[]");

        deny(AclOperation.DESCRIBE, ResourceType.GROUP, id);
        awaitBody(url(""), 403, "DESCRIBE on group");
        awaitBody(url("/stores/absent"), 403, "DESCRIBE on group");
        assertThat(send("GET", list).body()).doesNotContain(id);
    }

    @Test
    void internalPathsNeedASignature() throws Exception {
        hosts.add(ApplicationHost.start(data, Map.of(), getClass().getClassLoader()));
        awaitBody("http://127.0.0.1:" + Registration.readAll(data).get(0).port() + Wire.STATUS, 403, "Only nodes");
        awaitBody(cluster.httpUrl(2) + Wire.STATUS, 403, "Only nodes");
        assertThat(Files.getPosixFilePermissions(registrationFile()))
                .allMatch(mode -> mode.name().startsWith("OWNER"));
    }

    /** Leaves all other operations on the resource allowed. */
    private static void deny(AclOperation operation, ResourceType type, String name) throws Exception {
        ResourcePattern resource = new ResourcePattern(type, name, PatternType.LITERAL);
        admin.createAcls(List.of(
                        new AclBinding(
                                resource,
                                new AccessControlEntry("User:*", "*", AclOperation.ALL, AclPermissionType.ALLOW)),
                        new AclBinding(
                                resource, new AccessControlEntry("User:*", "*", operation, AclPermissionType.DENY))))
                .all()
                .get();
    }

    private static Path registrationFile() {
        return data.resolve("streams/" + Registration.readAll(data).get(0).port() + ".json");
    }

    private StreamsBuilder table() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.table(id, Materialized.as("rows"));
        return builder;
    }

    private StreamsBuilder counter() {
        StreamsBuilder builder = new StreamsBuilder();
        var byKey = builder.stream(id).groupByKey();
        byKey.count(Materialized.as("counts"));
        byKey.windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1))).count(Materialized.as("minutes"));
        byKey.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofMinutes(1)))
                .count(Materialized.as("visits"));
        return builder;
    }

    private KafkaStreams start(StreamsBuilder builder) throws IOException {
        Map<String, String> overrides = Map.of(
                "application.id", id,
                "bootstrap.servers", cluster.bootstrapServers(),
                "state.dir", folder.resolve("state" + hosts.size()).toString(),
                "processing.guarantee", "exactly_once_v2",
                "num.standby.replicas", "1",
                "default.key.serde", Serdes.StringSerde.class.getName(),
                "default.value.serde", Serdes.StringSerde.class.getName());
        hosts.add(ApplicationHost.start(data, overrides, getClass().getClassLoader()));
        settings.put("application.id", "replaced");
        KafkaStreams streams = new KafkaStreams(builder.build(settings), new StreamsConfig(settings));
        streams.start();
        return streams;
    }

    private void write(String... keys) {
        try (var producer = new KafkaProducer<>(connection(), new StringSerializer(), new StringSerializer())) {
            for (String key : keys) {
                producer.send(new ProducerRecord<>(id, key.charAt(0) % 2, MINUTE, key, ""));
            }
        }
    }

    private void awaitFields(String path, String field, String... values) {
        await().untilAsserted(() -> {
            var response = send("GET", url(path));
            assertThat(response.statusCode()).as("%s", response.body()).isEqualTo(200);
            assertThat(Json.mapper().readTree(response.body()).findValuesAsText(field))
                    .isEqualTo(List.of(values));
        });
    }

    private static void awaitBody(String url, int status, String text) {
        await().untilAsserted(() -> {
            var response = send("GET", url);
            assertThat(response.body()).contains(text);
            assertThat(response.statusCode()).isEqualTo(status);
        });
    }

    private String url(String path) {
        return cluster.httpUrl(1) + "/streams/applications/" + id + path;
    }

    private static HttpResponse<String> send(String method, String url) throws Exception {
        return HTTP.send(request(method, url), HttpResponse.BodyHandlers.ofString());
    }

    private static HttpRequest request(String method, String url) {
        return HttpRequest.newBuilder(URI.create(url))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
    }

    private static ConditionFactory await() {
        return Awaitility.await().pollDelay(Duration.ZERO).atMost(Duration.ofSeconds(60));
    }

    private static Map<String, Object> connection() {
        return Map.of("bootstrap.servers", cluster.bootstrapServers());
    }
}
