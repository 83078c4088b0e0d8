package io.ottla.integration.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.integration.SmallClusters;
import io.ottla.testkit.OttlaCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The node of {@link ConsoleApiTest}, and the calls to it. Bob may only describe the topic orders and the group billing. */
final class ConsoleApiNode {
    static final String API = "/console/api/";
    static final Duration LIMIT = Duration.ofSeconds(60);
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    static final long WRITTEN_AT = System.currentTimeMillis() - 600_000;
    /** A response that lacks a partition, because a stalled leader timed out. */
    private static final Pattern PARTIAL = Pattern.compile("\"end\":null|\"offline\":\\[\\d");

    static OttlaCluster cluster;
    static String v3;

    private ConsoleApiNode() {}

    static void start(Path folder) throws Exception {
        Path users = Files.writeString(folder.resolve("users"), "admin: secret\nbob: secret\ncarol: secret\n");
        cluster = SmallClusters.builder()
                .set("ottla.http.basic.users.file", users.toString())
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("super.users", "User:admin;User:ANONYMOUS")
                .set("message.max.bytes", "12000000")
                .start();
        v3 = "/v3/clusters/" + get("session").path("cluster_id").asText();
        for (String topic : List.of("orders", "odd", "typed")) {
            call(201, "admin", v3 + "/topics", "{'partitions_count':2,'topic_name':'" + topic + "'}");
        }
        for (String resource : List.of("'TOPIC','resource_name':'orders'", "'GROUP','resource_name':'billing'")) {
            call(
                    201,
                    "admin",
                    v3 + "/acls",
                    "{'resource_type':" + resource + ",'pattern_type':'LITERAL','principal':'User:bob',"
                            + "'host':'*','operation':'DESCRIBE','permission':'ALLOW'}");
        }
        Map<String, Object> settings =
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "max.request.size", 12_000_000);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new ByteArraySerializer())) {
            for (int number = 0; number < 10; number++) {
                producer.send(new ProducerRecord<>(
                                "orders",
                                number % 2,
                                WRITTEN_AT + number,
                                "k" + number,
                                ("Order " + number).getBytes(UTF_8)))
                        .get();
            }
            for (byte[] value :
                    List.of(("x".repeat(10_000_000) + "needle").getBytes(UTF_8), new byte[] {-1, -2}, new byte[] {
                        0, 0, 0, 0, 99, 2
                    })) {
                producer.send(new ProducerRecord<>("odd", 0, "k", value)).get();
            }
        }
    }

    static void stop() {
        cluster.close();
    }

    static JsonNode get(String path) throws Exception {
        return call(200, "admin", API + path, "");
    }

    static JsonNode call(int status, String user, String path, String body) throws Exception {
        HttpRequest.Builder request = request(user, path);
        if (!body.isEmpty()) {
            request.header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(body.replace("'", "\"")));
        }
        HttpResponse<String> response = await().pollDelay(Duration.ZERO)
                .atMost(LIMIT)
                .until(
                        () -> send(request),
                        answer -> answer.statusCode() != 503
                                && !PARTIAL.matcher(answer.body()).find());
        assertThat(response.statusCode()).as("%s: %s", path, response.body()).isEqualTo(status);
        return new ObjectMapper().readTree(response.body());
    }

    static void delete(int status, String user, String path) throws Exception {
        HttpResponse<String> response = send(request(user, API + path).DELETE());
        assertThat(response.statusCode()).as("%s: %s", path, response.body()).isEqualTo(status);
    }

    private static HttpRequest.Builder request(String user, String path) {
        return request(path)
                .header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString((user + ":secret").getBytes(UTF_8)));
    }

    static HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(cluster.httpUrl() + path)).timeout(LIMIT);
    }

    static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
