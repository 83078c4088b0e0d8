package io.ottla.multinode.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.multinode.harness.TlsPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A client of Connect's REST API, for a node or one of Kafka's workers. */
public class ConnectClient {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final String address;

    protected ConnectClient(String address) {
        this.address = address;
    }

    /** An HTTP status and its JSON body. */
    public record Answer(int status, JsonNode body) {}

    /** The host and port, which identify a worker. */
    public String id() {
        return address;
    }

    JsonNode expect(int status, String method, String path, Map<String, ?> body) {
        Answer answer = call(method, path, body);
        assertThat(answer.status()).as("%s %s: %s", method, path, answer.body()).isEqualTo(status);
        return answer.body();
    }

    /** Unlike a POST, a PUT can be repeated after an unknown outcome. */
    void create(String name, Map<String, String> config) {
        Answer last = await().atMost(Duration.ofMinutes(2))
                .until(
                        () -> put("/connectors/" + name + "/config", config),
                        answer -> answer.status() > 0 && answer.status() < 500);
        assertThat(last.status()).as("%s", last.body()).isIn(200, 201);
    }

    JsonNode status(String name) {
        return get("/connectors/" + name + "/status?progress=true").body();
    }

    JsonNode task(String name) {
        return status(name).at("/tasks/0");
    }

    /** Waits until a field of the first task's status contains the text. */
    void awaitTask(String name, String field, String text) {
        await().untilAsserted(() -> {
            JsonNode status = status(name);
            assertThat(status.at("/tasks/0/" + field).asText()).as("%s", status).contains(text);
        });
    }

    /** Waits until the first task is stalled for a reason that contains the text. */
    void awaitStall(String name, String reason) {
        awaitTask(name, "stalled/reason", reason);
    }

    /** Waits until the connector has tasks, and all of it runs and makes progress. */
    void awaitHealthy(String name) {
        await().untilAsserted(() -> {
            JsonNode status = status(name);
            assertThat(status.findValuesAsText("state"))
                    .as("%s", status)
                    .hasSizeGreaterThan(1)
                    .containsOnly("RUNNING");
            assertThat(status.findValues("stalled")).isEmpty();
        });
    }

    void stop(String name) {
        expect(204, "PUT", "/connectors/" + name + "/stop", Map.of());
        await().until(() -> status(name).findValuesAsText("state"), List.of("STOPPED")::equals);
    }

    void resume(String name) {
        expect(202, "PUT", "/connectors/" + name + "/resume", Map.of());
    }

    public Answer get(String path) {
        return call("GET", path, Map.of());
    }

    public Answer delete(String path) {
        return call("DELETE", path, Map.of());
    }

    public Answer put(String path, Map<String, String> body) {
        return call("PUT", path, body);
    }

    /** Status 0 stands for a worker that does not answer (yet). */
    Answer call(String method, String path, Map<String, ?> body) {
        try {
            HttpRequest request = HttpRequest.newBuilder(URI.create(TlsPorts.url(address) + path))
                    .timeout(Duration.ofSeconds(90))
                    .header("Content-Type", "application/json")
                    .method(
                            method,
                            body.isEmpty()
                                    ? HttpRequest.BodyPublishers.noBody()
                                    : HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)))
                    .build();
            HttpResponse<String> response =
                    TlsPorts.httpClient(address).send(request, HttpResponse.BodyHandlers.ofString());
            return new Answer(response.statusCode(), JSON.readTree(response.body()));
        } catch (IOException e) {
            return new Answer(0, JSON.createObjectNode().put("failure", e.toString()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
