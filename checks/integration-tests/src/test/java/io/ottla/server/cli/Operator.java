package io.ottla.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.testkit.OttlaCluster;
import io.ottla.web.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;

/** Uses a cluster through the command line, and through the endpoints of the console. */
record Operator(OttlaCluster cluster) {
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** Runs space-separated arguments, checks the exit code, and returns the output with single spaces. */
    String run(int exitCode, String line) {
        return typing("", exitCode, line);
    }

    /** The same for a {@code tier} command, which calls this node's HTTP port. */
    String tier(int node, int exitCode, String line) {
        return run(exitCode, "tier " + line + " --url " + cluster.httpUrl(node));
    }

    /** The same at a terminal, if there is something to type. */
    String typing(String answer, int exitCode, String line) {
        String addressed = line.contains(" --bootstrap") || line.startsWith("tier ")
                ? line
                : line + " -b " + cluster.bootstrapServers(1);
        Ran ran = Ran.command(addressed, answer);
        assertThat(ran.exitCode()).as("%s: %s", line, ran.output()).isEqualTo(exitCode);
        return ran.output().replaceAll(" +", " ");
    }

    /** Calls the console as a user. An empty body makes it a GET. Single quotes in the body stand for double ones. */
    JsonNode call(int status, String user, String path, String body) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(cluster.httpUrl(1) + "/console/api/" + path))
                .header("Content-Type", "application/json")
                .header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString((user + ":secret").getBytes(UTF_8)));
        if (!body.isEmpty()) {
            request.POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        }
        HttpResponse<String> response = CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as("%s: %s", path, response.body()).isEqualTo(status);
        return Json.mapper().readTree(response.body());
    }

    /** The message of a refusal. */
    String refusal(int status, String path, String body) throws IOException, InterruptedException {
        return call(status, "admin", path, body).path("message").asText();
    }
}
