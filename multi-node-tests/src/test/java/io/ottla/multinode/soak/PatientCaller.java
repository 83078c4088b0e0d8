package io.ottla.multinode.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.TlsPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Set;

/** Calls the HTTP port of one node with a user's password, and repeats a call until it succeeds. */
record PatientCaller(String address, String user, String password) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** A node may not know a new user, right or topic yet, or may be busy. */
    private static final Set<Integer> PASSING = Set.of(401, 403, 404, 409, 429, 503);

    JsonNode json(String method, String path, String body) {
        try {
            return JSON.readTree(text(method, path, body));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String text(String method, String path, String body) {
        String login = Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
        HttpRequest request = HttpRequest.newBuilder(URI.create(TlsPorts.url(address) + path))
                .timeout(ClusterOfProcesses.WITHIN)
                .header("Authorization", "Basic " + login)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> answer = await(method + " " + path)
                .atMost(ClusterOfProcesses.WITHIN)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .until(
                        () -> TlsPorts.httpClient(address).send(request, HttpResponse.BodyHandlers.ofString()),
                        response -> !PASSING.contains(response.statusCode()));
        assertThat(answer.statusCode())
                .as("%s %s: %s", method, path, answer.body())
                .isLessThan(300);
        return answer.body();
    }
}
