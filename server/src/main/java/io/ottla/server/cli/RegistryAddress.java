package io.ottla.server.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.records.SchemaCatalog;
import io.ottla.serdes.registry.RegistryConnection;
import io.ottla.serdes.registry.RegistryException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say where a schema registry is. */
final class RegistryAddress {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Option(
            names = {"--url", "--registry"},
            paramLabel = "URL",
            description =
                    "The schema registry, which is a node's HTTP port (default: http://127.0.0.1:8080, or https with TLS settings).")
    private @Nullable String registry;

    @Option(
            names = {"--http-config", "--registry-config"},
            paramLabel = "FILE",
            description = "A properties file with credentials and TLS settings: basic.auth.user.info,"
                    + " bearer.auth.token, schema.registry.ssl.*")
    private @Nullable Path config;

    private @Nullable RegistryConnection connection;

    /** Asks the registry with the credentials of the Kafka client. It connects at the first question. */
    SchemaCatalog catalog(ClusterOptions cluster) {
        return new HttpCatalog(this, cluster.credentials());
    }

    /** The question to add to a message about an unknown subject; empty if no name is near. */
    String proposal(ClusterOptions cluster, String subject) {
        List<String> subjects = send(cluster.credentials(), open -> open.get("/subjects"))
                .valueStream()
                .map(JsonNode::asText)
                .toList();
        return Proposals.nearest(subjects, subject)
                .map(name -> " did you mean '" + name + "'? Otherwise")
                .orElse("");
    }

    /** Throws a {@link CommandFailure} with advice, whose cause is the {@link RegistryException}. */
    <T> T send(CredentialOptions credentials, Function<RegistryConnection, T> request) {
        String url = credentials.url(registry);
        if (connection == null) {
            URI address = RegistryConnection.address(url)
                    .orElseThrow(() -> new UsageError("--url " + url + " is not a URL like http://host:8080"));
            connection = new RegistryConnection(List.of(address), credentials.forHttp(url, config), TIMEOUT, TIMEOUT);
        }
        try {
            return request.apply(connection);
        } catch (RegistryException e) {
            throw new CommandFailure(message(url, e), e);
        }
    }

    private static String message(String url, RegistryException failure) {
        Throwable cause = failure.getCause();
        if (cause instanceof ConnectException) {
            return "no schema registry at " + url + ": is a node running? Start one with '" + Launcher.name()
                    + " dev', or name another with --url URL";
        }
        if (cause instanceof IOException && !(cause instanceof JsonProcessingException)) {
            return HttpFailures.unanswered("schema registry", url, cause);
        }
        return String.valueOf(failure.getMessage()).replace("(error code ", "(")
                + HttpFailures.advice(failure.errorCode());
    }
}
