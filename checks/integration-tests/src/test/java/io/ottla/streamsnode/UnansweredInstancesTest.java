package io.ottla.streamsnode;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.server.cli.OttlaCli;
import io.ottla.streamsnode.host.ApplicationHost;
import io.ottla.streamsnode.wire.Registration;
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
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Materialized;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application runs beside the first two of three nodes, and the first node loses sight of the second instance. */
@Tag("faults")
@Tag("part:streams")
class UnansweredInstancesTest {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final String DOWN = "node 2 is down and was not asked";
    private static final String ONE_OF_TWO = "only 1 of the 2 instances in group app answered";

    private final List<ApplicationHost> hosts = new ArrayList<>();
    private OttlaCluster cluster;
    private Path secondData;
    private KafkaStreams first;
    private KafkaStreams second;

    @TempDir
    Path folder;

    @BeforeEach
    void startInstances() throws Exception {
        cluster = OttlaCluster.builder()
                .brokers(3)
                .set("offsets.topic.replication.factor", "3")
                .set("offsets.topic.num.partitions", "1")
                .start();
        try (Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic("input", 2, (short) 3)))
                    .all()
                    .get();
            secondData = dataOf(admin, 2);
            first = start(dataOf(admin, 1));
            second = start(secondData);
        }
        await().untilAsserted(() -> {
            JsonNode application = Json.mapper().readTree(send("GET", "/app").body());
            assertThat(application.path("instances").findValues("tasks"))
                    .hasSize(2)
                    .allMatch(tasks -> tasks.size() == 1);
            assertThat(application.path("unreachable")).isEmpty();
        });
        awaitAnswer("/app/stores/rows", 200, "\"unreachable\":[]");
    }

    @AfterEach
    void stopAll() {
        hosts.forEach(ApplicationHost::close);
        cluster.close();
    }

    @Test
    void everyAnswerNamesANodeThatIsDownAndStopFails() throws Exception {
        cluster.stopBroker(2);
        awaitAnswer("", 200, DOWN, "\"id\":\"app\"");
        awaitAnswer("/app", 200, DOWN, ONE_OF_TWO);
        awaitAnswer("/app/stores/rows", 503, DOWN);
        awaitAnswer("/other", 503, DOWN);
        awaitAnswer("/other/stores/rows/changes", 503, DOWN);

        HttpResponse<String> stop = send("DELETE", "/app");
        assertThat(stop.statusCode()).isEqualTo(202);
        assertThat(stop.body()).contains(DOWN);
        await().until(() -> first.state() == KafkaStreams.State.NOT_RUNNING);
        awaitAnswer("/app", 503, DOWN);
        assertThat(stopByCommand()).isNotZero();
        assertThat(second.state().isRunningOrRebalancing()).isTrue();

        cluster.startBroker(2);
        await().untilAsserted(() -> {
            send("DELETE", "/app");
            assertThat(second.state()).isEqualTo(KafkaStreams.State.NOT_RUNNING);
        });
        awaitAnswer("/app", 404, "is not running");
    }

    @Test
    void aNodeThatStaysDownLeavesTheOtherInstancesUsable() {
        second.close();
        cluster.stopBroker(2);
        awaitAnswer("/app", 200, DOWN, "\"state\":\"RUNNING\"");
        awaitAnswer("/app/stores/rows?stale=false", 200, DOWN, "\"entries\":[]");
    }

    @Test
    void membersThatNoNodeKnowsAreNamedAndStopFails() throws Exception {
        Files.delete(secondData.resolve(
                "streams/" + Registration.readAll(secondData).get(0).port() + ".json"));
        awaitAnswer("", 200, ONE_OF_TWO);
        awaitAnswer("/app", 200, ONE_OF_TWO);
        awaitAnswer("/app/stores/rows", 503, ONE_OF_TWO);

        assertThat(stopByCommand()).isNotZero();
        await().until(() -> first.state() == KafkaStreams.State.NOT_RUNNING);
        awaitAnswer("/app", 503, "only 0 of the 1 instances");
        awaitAnswer("/app/stores/rows/changes", 503, "only 0 of the 1 instances");
    }

    private int stopByCommand() {
        return OttlaCli.run("streams", "stop", "app", "--url", cluster.httpUrl(1));
    }

    private static Path dataOf(Admin admin, int node) throws Exception {
        Path data = Path.of(admin.describeLogDirs(List.of(node))
                .allDescriptions()
                .get()
                .get(node)
                .keySet()
                .iterator()
                .next());
        while (!data.endsWith("broker-" + node)) {
            data = data.getParent();
        }
        return data;
    }

    private KafkaStreams start(Path data) throws IOException {
        Properties settings = new Properties();
        settings.put("application.id", "app");
        settings.put("bootstrap.servers", cluster.bootstrapServers());
        settings.put("state.dir", folder.resolve("state" + hosts.size()).toString());
        settings.put("replication.factor", 3);
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        hosts.add(ApplicationHost.start(data, Map.of(), getClass().getClassLoader()));
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("input", Materialized.as("rows"));
        KafkaStreams streams = new KafkaStreams(builder.build(), settings);
        streams.start();
        return streams;
    }

    private void awaitAnswer(String path, int status, String... texts) {
        await().untilAsserted(() -> {
            HttpResponse<String> response = send("GET", path);
            assertThat(response.body()).contains(texts);
            assertThat(response.statusCode()).isEqualTo(status);
        });
    }

    private HttpResponse<String> send(String method, String path) throws Exception {
        return HTTP.send(
                HttpRequest.newBuilder(URI.create(cluster.httpUrl(1) + "/streams/applications" + path))
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private static ConditionFactory await() {
        return Awaitility.await().pollDelay(Duration.ZERO).atMost(Duration.ofSeconds(60));
    }
}
