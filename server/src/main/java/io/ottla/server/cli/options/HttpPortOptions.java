package io.ottla.server.cli.options;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that name a node's HTTP port. */
public final class HttpPortOptions {
    @Option(
            names = "--url",
            paramLabel = "URL",
            description =
                    "The HTTP port of any node (default: that of the profile, else http://127.0.0.1:8080, or https with TLS settings).")
    private @Nullable String url;

    @Option(
            names = "--http-config",
            paramLabel = "FILE",
            description = "A properties file with credentials and TLS settings: basic.auth.user.info,"
                    + " bearer.auth.token, schema.registry.ssl.*")
    private @Nullable Path config;

    /** The URL of the option. */
    public Optional<String> typed() {
        return Optional.ofNullable(url);
    }

    /** The file of the option. */
    public Optional<Path> config() {
        return Optional.ofNullable(config);
    }

    /** The port that belongs to these brokers. The default port counts only beside the default brokers, because it may be another cluster's. */
    public Optional<JsonService> beside(ClusterOptions cluster, String service) {
        CredentialOptions credentials = cluster.credentials();
        return typed().or(() -> credentials.address(Profiles.URL, Optional.of(cluster.bootstrap())))
                .or(() -> cluster.isDefault() ? Optional.of(credentials.url(null)) : Optional.empty())
                .map(address -> service(service, address, credentials));
    }

    JsonService service(String name, String address, CredentialOptions credentials) {
        return new JsonService(name, "--url", address, credentials.forHttp(address, config));
    }
}
