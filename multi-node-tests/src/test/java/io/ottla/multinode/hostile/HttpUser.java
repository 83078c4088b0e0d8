package io.ottla.multinode.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** One user's calls to a node's HTTP port. {@code $C} in a path stands for the cluster's. */
final class HttpUser {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient client;
    private final String url;
    private final String name;
    private final String cluster;

    HttpUser(CrowdedNode node, String http, String name) {
        this.client = HttpClient.newBuilder()
                .sslContext(node.tls())
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        this.url = "https://" + http;
        this.name = name;
        this.cluster =
                "/v3/clusters/" + get("/v3/clusters").at("/data/0/cluster_id").asText();
    }

    /** The body of a GET that must succeed. */
    JsonNode get(String path) {
        HttpResponse<String> response = call("GET", path, "");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return parse(response.body());
    }

    HttpResponse<String> call(String method, String path, String body) {
        return start(method, path, body, HttpResponse.BodyHandlers.ofString()).join();
    }

    <T> CompletableFuture<HttpResponse<T>> start(
            String method, String path, String body, HttpResponse.BodyHandler<T> handler) {
        return client.sendAsync(
                HttpRequest.newBuilder(URI.create(url + path.replace("$C", String.valueOf(cluster))))
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .header(
                                "Content-Type",
                                path.startsWith("/topics/") ? "application/vnd.kafka.json.v2+json" : "application/json")
                        .header("Authorization", CrowdedNode.basic(name, CrowdedNode.PASSWORD))
                        .timeout(Duration.ofSeconds(60))
                        .build(),
                handler);
    }

    static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
