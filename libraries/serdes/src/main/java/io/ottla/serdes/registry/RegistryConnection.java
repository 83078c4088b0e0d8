package io.ottla.serdes.registry;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * JSON requests to a schema registry, for serializers and the command line. An address that is unreachable or reports an
 * outage fails over to the next one. Every request may throw {@link RegistryException}. Thread-safe.
 */
public final class RegistryConnection {
    private static final String CONTENT_TYPE = "application/vnd.schemaregistry.v1+json";
    private static final Set<Integer> OUTAGES = Set.of(408, 429, 500, 502, 503, 504);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<URI> addresses;
    private final Optional<String> authorization;
    private final HttpClient http;
    private final Duration answerWithin;
    private final Retries retries;
    private final AtomicInteger preferred = new AtomicInteger();

    /** A connection to one or more addresses of the same registry. */
    public RegistryConnection(
            List<URI> addresses, RegistryCredentials credentials, Duration connectWithin, Duration answerWithin) {
        this(addresses, credentials, connectWithin, answerWithin, Retries.NONE);
    }

    /** A connection to one or more addresses of one registry. When none has worked, it asks them all again, as {@code retries} allows. */
    public RegistryConnection(
            List<URI> addresses,
            RegistryCredentials credentials,
            Duration connectWithin,
            Duration answerWithin,
            Retries retries) {
        this.retries = retries;
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException("a registry needs an address");
        }
        this.addresses = List.copyOf(addresses);
        this.authorization = credentials.authorization();
        this.answerWithin = answerWithin;
        HttpClient.Builder client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(connectWithin);
        credentials.tls().ifPresent(client::sslContext);
        this.http = client.build();
    }

    /** Parses an address; empty unless it is an HTTP or HTTPS URL with a host. */
    public static Optional<URI> address(String text) {
        try {
            return Optional.of(new URI(text))
                    .filter(uri -> uri.getHost() != null
                            && String.valueOf(uri.getScheme()).matches("(?i)https?"));
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    /** Percent-encodes one segment of a path or one value of a query. */
    public static String encode(String segment) {
        return URLEncoder.encode(segment, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Sends a GET. */
    public JsonNode get(String path) {
        return ask(path, HttpRequest.newBuilder().GET());
    }

    /** Sends a DELETE. */
    public JsonNode delete(String path) {
        return ask(path, HttpRequest.newBuilder().DELETE());
    }

    /** Sends a POST. */
    public JsonNode post(String path, JsonNode body) {
        return send("POST", path, body);
    }

    /** Sends a PUT. */
    public JsonNode put(String path, JsonNode body) {
        return send("PUT", path, body);
    }

    private JsonNode send(String method, String path, JsonNode body) {
        return ask(
                path,
                HttpRequest.newBuilder()
                        .header("Content-Type", CONTENT_TYPE)
                        .method(method, HttpRequest.BodyPublishers.ofString(body.toString())));
    }

    private JsonNode ask(String path, HttpRequest.Builder request) {
        request.header("Accept", CONTENT_TYPE).timeout(answerWithin);
        authorization.ifPresent(value -> request.header("Authorization", value));
        try {
            for (int repeat = 0; ; repeat++) {
                try {
                    return askEach(path, request);
                } catch (RegistryException e) {
                    if (!e.isOutage() || repeat >= retries.most()) {
                        throw e;
                    }
                }
                TimeUnit.MILLISECONDS.sleep(
                        retries.waitMs(repeat, ThreadLocalRandom.current().nextDouble()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RegistryException("interrupted while asking the schema registry", e);
        }
    }

    /** Of the failures, an answer says more than an address that is down. */
    private JsonNode askEach(String path, HttpRequest.Builder request) throws InterruptedException {
        int first = preferred.get();
        IOException unreachable = new IOException("no address");
        RegistryException reported = null;
        for (int i = 0; i < addresses.size(); i++) {
            int index = (first + i) % addresses.size();
            try {
                HttpResponse<String> answer =
                        http.send(request.uri(at(index, path)).build(), HttpResponse.BodyHandlers.ofString());
                if (!OUTAGES.contains(answer.statusCode())) {
                    preferred.set(index);
                    return read(answer);
                }
                reported = outage(answer);
            } catch (IOException e) {
                unreachable = e;
            }
        }
        throw (reported == null
                        ? new RegistryException("cannot reach the schema registry at " + addresses, unreachable)
                        : reported)
                .asOutage();
    }

    /** A proxy answers without JSON. */
    private static RegistryException outage(HttpResponse<String> answer) {
        try {
            return refusal(JSON.readTree(answer.body()), answer.statusCode());
        } catch (JacksonException e) {
            return new RegistryException(answer.statusCode(), answer.uri() + " cannot serve the request now");
        }
    }

    private static RegistryException refusal(JsonNode body, int status) {
        return new RegistryException(
                body.path("error_code").asInt(status), body.path("message").asText("status " + status));
    }

    private URI at(int index, String path) {
        String base = addresses.get(index).toString();
        return URI.create((base.endsWith("/") ? base.substring(0, base.length() - 1) : base) + path);
    }

    private static JsonNode read(HttpResponse<String> answer) {
        JsonNode body;
        try {
            body = JSON.readTree(answer.body());
        } catch (JacksonException e) {
            throw new RegistryException(
                    answer.uri() + " answered " + answer.statusCode() + " and no JSON: not a schema registry?", e);
        }
        if (answer.statusCode() / 100 != 2) {
            throw refusal(body, answer.statusCode());
        }
        return body;
    }
}
