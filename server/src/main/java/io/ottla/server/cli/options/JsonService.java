package io.ottla.server.cli.options;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.serdes.registry.RegistryConnection;
import io.ottla.serdes.registry.RegistryCredentials;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.Launcher;
import io.ottla.server.cli.command.UsageError;
import io.ottla.web.Json;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/** Calls a JSON API over HTTP. Errors name the service and the option that sets its URL. */
public record JsonService(String service, String option, String url, RegistryCredentials access) {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int FIRST_ERROR_STATUS = 400;

    public String send(String method, String path, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri(path))
                .timeout(TIMEOUT)
                .header("Content-Type", "application/json")
                .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
        access.authorization().ifPresent(value -> request.header("Authorization", value));
        HttpClient.Builder client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        access.tls().ifPresent(client::sslContext);
        HttpResponse<String> response = answered(client.build(), request.build());
        if (response.statusCode() >= FIRST_ERROR_STATUS) {
            throw new CommandFailure(errorMessage(response) + HttpFailures.advice(response.statusCode()));
        }
        return response.body();
    }

    private HttpResponse<String> answered(HttpClient client, HttpRequest request) {
        try {
            return client.send(request, BodyHandlers.ofString());
        } catch (ConnectException e) {
            throw new CommandFailure(
                    "no " + service + " at " + url + ": is a node running? Start one with '" + Launcher.name()
                            + " dev', or name another with " + option + " URL",
                    e);
        } catch (IOException e) {
            throw new CommandFailure(HttpFailures.unanswered(service, url, e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure("interrupted", e);
        }
    }

    private URI uri(String path) {
        return RegistryConnection.address(url.replaceFirst("/$", "") + path)
                .orElseThrow(() -> new UsageError(option + " " + url + " is not a URL like http://host:8080"));
    }

    private String errorMessage(HttpResponse<String> response) {
        try {
            JsonNode body = Json.first(response.body());
            if (body != null && body.path("message").isTextual()) {
                return body.path("message").textValue().replace('\n', ' ') + " ("
                        + body.path("error_code").asText() + ")";
            }
        } catch (JsonProcessingException notJson) {
            return "the " + service + " answered with status " + response.statusCode() + " and no JSON: is it one?";
        }
        return "the " + service + " answered with status " + response.statusCode();
    }

    public JsonNode json(String text) {
        try {
            return Json.first(text);
        } catch (JsonProcessingException e) {
            throw new CommandFailure("what answers at " + url + " is not a " + service, e);
        }
    }
}
