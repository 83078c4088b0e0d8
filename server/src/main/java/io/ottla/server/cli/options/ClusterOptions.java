package io.ottla.server.cli.options;

import io.ottla.clients.ClusterClients;
import io.ottla.server.cli.command.Launcher;
import io.ottla.server.cli.command.UsageError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select a cluster and configure the Kafka client. */
public final class ClusterOptions {
    static final String DEFAULT_BOOTSTRAP = "127.0.0.1:9092";
    private static final int REQUEST_TIMEOUT_MS = 10_000;
    private static final int API_TIMEOUT_MS = 15_000;

    @Option(
            names = {"-b", "--bootstrap", "--bootstrap-server"},
            paramLabel = "HOST:PORT",
            description = "Comma-separated broker addresses (default: those of the profile or the client config, else "
                    + DEFAULT_BOOTSTRAP + ").")
    private @Nullable String bootstrap;

    @Mixin
    private CredentialOptions credentials;

    /** For a command that has no such options itself. */
    static ClusterOptions of(CredentialOptions credentials, String brokers) {
        ClusterOptions options = new ClusterOptions();
        options.credentials = credentials;
        options.bootstrap = brokers;
        return options;
    }

    /** These brokers and this login, whatever the user's profile and variables say. */
    public static ClusterOptions exactly(String brokers, Optional<Path> clientConfig) {
        return of(CredentialOptions.exactly(clientConfig), brokers);
    }

    /** The brokers to ask first: those of the option, else those of the user's file, else the default. */
    String bootstrap() {
        return bootstrap != null ? bootstrap : credentials.brokers().orElse(DEFAULT_BOOTSTRAP);
    }

    /** The cluster of these brokers. */
    public ClusterName name() {
        return new ClusterName(
                credentials.profile().filter(name -> credentials.fitsProfile(bootstrap())), bootstrap(), () -> {
                    try (Admin admin = admin()) {
                        return ClusterName.askBrokers(admin);
                    }
                });
    }

    /** The settings that a new profile keeps: those of the options alone, without the environment's. */
    public Map<String, String> forProfile() {
        credentials.ignoreVariables();
        Map<String, String> settings = new HashMap<>(credentials.settings());
        if (bootstrap == null && credentials.brokers().isEmpty()) {
            throw new UsageError("name the brokers with --bootstrap HOST:PORT");
        }
        for (String name : List.of(Profiles.URL, Profiles.REGISTRY)) {
            if (!credentials.fits(name, bootstrap())) {
                settings.remove(name);
            }
        }
        settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, bootstrap());
        // The profile is used from other folders.
        settings.replaceAll((name, value) -> name.endsWith("store.location") && !value.contains("${")
                ? Path.of(value.strip()).toAbsolutePath().toString()
                : value);
        return settings;
    }

    /** Whether it addresses a node on this machine with the default ports. */
    public boolean isDefault() {
        return bootstrap().equals(DEFAULT_BOOTSTRAP);
    }

    /** A command to suggest to the user. It addresses the same cluster with the same credentials. */
    public String command(String... words) {
        List<String> arguments = new ArrayList<>(List.of(words));
        if (bootstrap != null) {
            arguments.addAll(List.of("--bootstrap", bootstrap));
        }
        arguments.addAll(credentials.arguments());
        return Launcher.command(arguments);
    }

    /** Connects for administration. Fails at once, and with advice, when nothing listens at the address. */
    public Admin admin() {
        requireBroker();
        return Admin.create(clientSettings(Map.of(
                AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, REQUEST_TIMEOUT_MS,
                AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, API_TIMEOUT_MS)));
    }

    /** Clients for the requests that Kafka's admin client cannot send. */
    public ClusterClients clients() {
        Map<String, Object> settings = clientSettings(Map.of());
        return new ClusterClients(String.valueOf(settings.get("bootstrap.servers")), settings);
    }

    /** The settings of a client: the command's own, under those of the user's file, under the address. */
    public Map<String, Object> clientSettings(Map<String, Object> ofCommand) {
        Map<String, Object> settings = new HashMap<>(ofCommand);
        settings.putAll(credentials.settings());
        settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, bootstrap());
        settings.putIfAbsent(CommonClientConfigs.CLIENT_ID_CONFIG, "ottla-cli");
        settings.putIfAbsent(CommonClientConfigs.ENABLE_METRICS_PUSH_CONFIG, false);
        settings.putIfAbsent(CommonClientConfigs.METRIC_REPORTER_CLASSES_CONFIG, "");
        return settings;
    }

    /** Fails at once if no broker listens, or if it expects another security protocol. */
    public void requireBroker() {
        BrokerProbe.requireListener(bootstrap(), credentials.settings());
    }

    /** The login and TLS options, for a command that also calls the HTTP port. */
    public CredentialOptions credentials() {
        return credentials;
    }
}
