package io.ottla.server.cli.options;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.records.SchemaCatalog;
import io.ottla.serdes.registry.RegistryConnection;
import io.ottla.serdes.registry.RegistryCredentials;
import io.ottla.serdes.registry.RegistryException;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.Launcher;
import io.ottla.server.cli.command.UsageError;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say where a schema registry is. */
public final class RegistryAddress {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String IN_FILE = Profiles.REGISTRY;

    @Option(
            names = {"--url", "--registry"},
            paramLabel = "URL",
            description =
                    "The schema registry, which is a node's HTTP port (default: that of the profile or the client config;"
                            + " else http://127.0.0.1:8080, or https with TLS settings, if it belongs to the brokers).")
    private @Nullable String registry;

    @Option(
            names = {"--http-config", "--registry-config"},
            paramLabel = "FILE",
            description = "A properties file with credentials and TLS settings: basic.auth.user.info,"
                    + " bearer.auth.token, schema.registry.ssl.*")
    private @Nullable Path config;

    private @Nullable RegistryConnection connection;
    private @Nullable String port;
    private String url = "";

    /** The registry at this URL, for a caller without such options. */
    public static RegistryAddress of(String url) {
        RegistryAddress address = new RegistryAddress();
        address.registry = url;
        return address;
    }

    /** Whether an option, the profile or the client config has an address for these brokers. */
    public boolean isNamed(ClusterOptions cluster) {
        return named(cluster.credentials(), Optional.of(cluster.bootstrap())).isPresent();
    }

    /** Another service on the HTTP port of these brokers. A profile may have that port apart from its registry. */
    public JsonService port(ClusterOptions cluster, String service) {
        CredentialOptions credentials = cluster.credentials();
        Optional<String> brokers = Optional.of(cluster.bootstrap());
        if (port == null) {
            port = Optional.ofNullable(registry)
                    .or(() -> credentials.address(Profiles.URL, brokers))
                    .orElseGet(() -> withoutLogins(url(credentials, brokers))
                            .split(",")[0]
                            .strip());
        }
        return new JsonService(service, "--url", port, credentials.forHttp(port, config));
    }

    /** Asks the registry with the credentials of the Kafka client. It connects at the first question. */
    public SchemaCatalog catalog(ClusterOptions cluster) {
        return new HttpCatalog(this, cluster);
    }

    /** The question to add to a message about an unknown subject; empty if no name is near. */
    public String proposal(ClusterOptions cluster, String subject) {
        List<String> subjects = send(cluster, open -> open.get("/subjects"))
                .valueStream()
                .map(JsonNode::asText)
                .toList();
        return Proposals.nearest(subjects, subject)
                .map(name -> " did you mean '" + name + "'? Otherwise")
                .orElse("");
    }

    ClusterName name(CredentialOptions credentials) {
        return new ClusterName(
                credentials.profile().filter(name -> registry == null),
                url(credentials, credentials.brokers()),
                () -> ClusterName.in(send(credentials, credentials.brokers(), open -> open.get(ClusterName.SESSION))));
    }

    /** Asks the registry that belongs to these brokers. */
    public <T> T send(ClusterOptions cluster, Function<RegistryConnection, T> request) {
        return send(cluster.credentials(), Optional.of(cluster.bootstrap()), request);
    }

    /** Throws a {@link CommandFailure} with advice, whose cause is the {@link RegistryException}. */
    <T> T send(CredentialOptions credentials, Optional<String> brokers, Function<RegistryConnection, T> request) {
        RegistryConnection open = connection(credentials, brokers);
        try {
            return request.apply(open);
        } catch (RegistryException e) {
            throw new CommandFailure(message(withoutLogins(url), e), e);
        }
    }

    private synchronized RegistryConnection connection(CredentialOptions credentials, Optional<String> brokers) {
        if (connection == null) {
            url = url(credentials, brokers);
            connection = connect(credentials);
        }
        return connection;
    }

    String url(CredentialOptions credentials, Optional<String> brokers) {
        return url(credentials, brokers, address -> serves(credentials.url(null), credentials, address));
    }

    /**
     * This machine's registry may be another cluster's, whose ids mean other schemas.
     *
     * @param servedLocally asks whether it is the registry of these brokers; empty if one of them does not tell
     */
    String url(
            CredentialOptions credentials,
            Optional<String> brokers,
            Function<String, Optional<Boolean>> servedLocally) {
        Optional<String> named = named(credentials, brokers);
        Predicate<String> isLocal =
                credentials.profile().isPresent() ? ClusterOptions.DEFAULT_BOOTSTRAP::equals : BrokerProbe::isLoopback;
        if (credentials.setting(IN_FILE).isPresent()) {
            isLocal = isLocal.and(address -> address.endsWith(":9092"));
        }
        // The login of a profile goes only to that profile's addresses.
        if (credentials.profile().isEmpty()) {
            // A port of this machine may be a tunnel to another cluster.
            Predicate<String> seemsLocal = isLocal;
            isLocal = address -> servedLocally.apply(address).orElseGet(() -> seemsLocal.test(address));
        }
        if (named.isEmpty() && brokers.isPresent() && !isLocal.test(brokers.get())) {
            throw new CommandFailure("the schema registry of the brokers at " + brokers.get()
                    + " is not known; name it with --url URL, or with " + IN_FILE
                    + " in a client config for those brokers");
        }
        return credentials.url(named.orElse(null));
    }

    private Optional<String> named(CredentialOptions credentials, Optional<String> brokers) {
        return Optional.ofNullable(registry)
                .or(() -> credentials.address(IN_FILE, brokers))
                .or(() -> credentials.address(Profiles.URL, brokers));
    }

    /** Whether the registry at a URL has the cluster id of these brokers. Empty if either does not tell. */
    public Optional<Boolean> serves(String registryUrl, CredentialOptions credentials, String brokers) {
        try {
            String id = new RegistryConnection(
                            List.of(URI.create(registryUrl)),
                            credentials.forHttp(registryUrl, config),
                            TIMEOUT,
                            TIMEOUT)
                    .get("/v1/metadata/id")
                    .at("/scope/clusters/kafka-cluster")
                    .asText();
            try (Admin admin = ClusterOptions.of(credentials, brokers).admin()) {
                return Optional.of(id)
                        .filter(told -> !told.isEmpty())
                        .map(told ->
                                told.equals(Await.result(admin.describeCluster().clusterId())));
            }
        } catch (KafkaException | CommandFailure unknown) {
            return Optional.empty();
        }
    }

    private RegistryConnection connect(CredentialOptions credentials) {
        boolean inFile = registry == null
                && credentials.setting(IN_FILE).filter(url::equals).isPresent();
        List<String> urls = inFile ? List.of(url.split("\\s*,\\s*")) : List.of(url);
        List<URI> addresses = urls.stream().map(one -> address(one, inFile)).toList();
        // The rule against sending a password in clear must hold for each address.
        String weakest = urls.stream()
                .filter(one -> one.matches("(?i)http:.*"))
                .findAny()
                .orElse(url);
        RegistryCredentials access = (inFile && config == null && !addresses.isEmpty()
                        ? RegistryAccess.ofClientConfig(credentials, addresses.get(0))
                        : Optional.<RegistryCredentials>empty())
                .orElseGet(() -> credentials.forHttp(withoutLogins(weakest), config));
        return new RegistryConnection(
                urls.stream().map(one -> address(withoutLogins(one), inFile)).toList(), access, TIMEOUT, TIMEOUT);
    }

    private static URI address(String url, boolean inFile) {
        return RegistryConnection.address(url)
                .orElseThrow(() -> new UsageError((inFile ? IN_FILE : "--url") + " " + withoutLogins(url)
                        + " is not a URL like http://host:8080"));
    }

    private static String withoutLogins(String urls) {
        return urls.replaceAll("//[^/]*@", "//");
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
