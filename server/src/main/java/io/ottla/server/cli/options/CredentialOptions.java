package io.ottla.server.cli.options;

import io.ottla.actors.config.PropertiesSettings;
import io.ottla.serdes.registry.RegistryCredentials;
import io.ottla.server.certificates.ClusterKey;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.FailureMessages;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.options.SecureDefaults;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The login and TLS options of every command that calls a node, over the Kafka protocol or HTTP. */
public final class CredentialOptions {
    @Option(
            names = "--profile",
            paramLabel = "NAME",
            description = "Take brokers, URL, registry and login from this profile (default: the environment variable"
                    + " OTTLA_PROFILE, else the choice of 'ottla profile use').")
    private @Nullable String profile;

    @Option(
            names = "--client-config",
            paramLabel = "FILE",
            description = "A properties file with settings of Kafka clients, such as security.protocol"
                    + " (default: the environment variable OTTLA_CLIENT_CONFIG).")
    private @Nullable Path clientConfig;

    @Option(names = "--login", paramLabel = "USER", description = "Log in as this user. Prompts for the password.")
    private @Nullable String login;

    @Option(names = "--login-password-file", paramLabel = "FILE", description = "A file with the password of --login.")
    private @Nullable Path passwordFile;

    @Option(names = "--tls-ca", paramLabel = "FILE", description = "Use TLS and trust the certificates in a PEM file.")
    private @Nullable Path authority;

    @Option(
            names = "--cluster-key",
            paramLabel = "FILE",
            description =
                    "Use TLS and trust the CA of this cluster key. Without --login, log in with its password as admin.")
    private @Nullable Path clusterKey;

    @Spec
    private @Nullable CommandSpec command;

    private boolean usesVariables = true;
    private boolean askedForDefault;
    private Optional<String> defaultProfile = Optional.empty();
    private Set<String> brokersOfProfile = Set.of();
    private Set<String> namesInConfig = Set.of();
    private @Nullable Map<String, String> settings;

    static CredentialOptions exactly(Optional<Path> clientConfig) {
        CredentialOptions options = new CredentialOptions();
        options.clientConfig = clientConfig.orElse(null);
        options.ignoreVariables();
        return options;
    }

    void ignoreVariables() {
        usesVariables = false;
    }

    /** The profile in use. An option that names a profile or a file hides both variables. */
    Optional<String> profile() {
        return Optional.ofNullable(profile).or(() -> variable("OTTLA_PROFILE")).or(this::defaultProfile);
    }

    /** It is read once, so that a {@code profile use} in another shell cannot change the cluster of a running command. */
    private Optional<String> defaultProfile() {
        if (!askedForDefault
                && command != null
                && usesVariables
                && clientConfig == null
                && variable("OTTLA_CLIENT_CONFIG").isEmpty()) {
            defaultProfile = DefaultProfile.of(command.commandLine().getParseResult());
            askedForDefault = true;
        }
        return defaultProfile;
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(
                        usesVariables && profile == null && clientConfig == null ? System.getenv(name) : null)
                .filter(value -> !value.isBlank());
    }

    /** False if these brokers replace those of the profile. They may be another cluster's. */
    boolean fitsProfile(String brokers) {
        var _ = settings();
        return profile().isEmpty() || !Collections.disjoint(brokersOfProfile, hosts(brokers));
    }

    private static Set<String> hosts(String brokers) {
        return Stream.of(brokers.split(",", -1))
                .map(one -> one.strip().replaceFirst("^[\\w.-]+://", ""))
                .collect(Collectors.toSet());
    }

    /** An address in the user's file, unless the command has other brokers than that file. */
    Optional<String> address(String name, Optional<String> brokers) {
        return setting(name)
                .filter(found -> brokers.map(given -> fits(name, given)).orElse(true));
    }

    /** False if these brokers replace those of the file that has a setting. */
    boolean fits(String name, String brokers) {
        Optional<String> own = brokers();
        return namesInConfig.contains(name)
                ? own.isEmpty() || !Collections.disjoint(hosts(own.get()), hosts(brokers))
                : fitsProfile(brokers);
    }

    /** The Kafka client settings. They are read once, so that a command prompts once. */
    Map<String, String> settings() {
        if (settings == null) {
            settings = Map.copyOf(read());
        }
        return settings;
    }

    /** A setting of the user's file, with the values of its config providers in place; empty if it is absent or blank. */
    Optional<String> setting(String name) {
        String value = settings().getOrDefault(name, "");
        if (value.contains("${")) {
            value = String.valueOf(new AbstractConfig(new ConfigDef(), settings(), false)
                    .originals()
                    .get(name));
        }
        return value.isBlank() ? Optional.empty() : Optional.of(value.strip());
    }

    /** The brokers that the user's file names. */
    Optional<String> brokers() {
        // Kafka's clients accept a protocol before each address, and ignore it.
        return setting(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG).map(list -> list.replaceAll("[\\w.-]+://", ""));
    }

    /** The given options, for a suggested command. */
    List<String> arguments() {
        List<String> arguments = new ArrayList<>();
        profile().ifPresent(name -> arguments.addAll(List.of("--profile", name)));
        addFile(
                arguments,
                "--client-config",
                variable("OTTLA_CLIENT_CONFIG").map(Path::of).orElse(clientConfig));
        if (login != null) {
            arguments.addAll(List.of("--login", login));
        }
        addFile(arguments, "--login-password-file", passwordFile);
        addFile(arguments, "--tls-ca", authority);
        addFile(arguments, "--cluster-key", clusterKey);
        return arguments;
    }

    /** The given URL, or else the HTTP port of a local node. */
    public String url(@Nullable String given) {
        if (given != null) {
            return given;
        }
        return (ClientSecurity.usesTls(settings()) ? "https" : "http") + "://127.0.0.1:8080";
    }

    /** The credentials for a URL: those in the command's own HTTP file, or else the Kafka client's. */
    public RegistryCredentials forHttp(String url, @Nullable Path httpConfig) {
        Optional<Path> own = Optional.ofNullable(httpConfig)
                .or(() -> setting(Profiles.HTTP_CONFIG)
                        .filter(file -> login == null)
                        .map(Path::of));
        if (own.isPresent()) {
            return RegistryAccess.of(own.get());
        }
        Optional<String> userInfo = ClientSecurity.userInfo(settings());
        if (userInfo.isPresent()
                && ClientSecurity.usesTls(settings())
                && url.toLowerCase(Locale.ROOT).startsWith("http:")) {
            throw new UsageError("the credentials require TLS, but " + url
                    + " would send the password unencrypted: use https://, or --login without TLS settings");
        }
        return RegistryCredentials.of(userInfo, Optional.empty(), settings());
    }

    private Map<String, String> read() {
        if (login == null && passwordFile != null) {
            throw new UsageError("--login-password-file needs --login USER");
        }
        Map<String, String> all = readFiles();
        // The JDK takes its store types in any case, but Kafka's clients know PEM in capitals only.
        all.replaceAll(
                (name, value) -> name.endsWith("store.type") && value.strip().equalsIgnoreCase("PEM") ? "PEM" : value);
        if (clusterKey != null) {
            useKey(all, clusterKey);
        }
        if (authority != null) {
            if (!Files.isReadable(authority)) {
                throw new CommandFailure("--tls-ca " + authority + " does not exist or is not readable");
            }
            ClientSecurity.addTrust(all, authority);
        }
        if (login != null) {
            ClientSecurity.addLogin(all, login, Passwords.existing(login, "--login-password-file", passwordFile));
            RegistryAccess.replaceLogin(all);
        }
        if (ClientSecurity.usesSasl(all)) {
            Optional.ofNullable(all.get(ClientSecurity.JAAS)).ifPresent(ClientSecurity::loginOptions);
        }
        return all;
    }

    /** The settings get the CA's certificate and not the file's name, so a profile can go to a machine without the key. */
    private void useKey(Map<String, String> all, Path file) {
        ClusterKey key;
        try {
            key = ClusterKey.read(file);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(String.valueOf(e.getMessage()), e);
        }
        ClientSecurity.addTrust(all, "certificates", key.authority().trusted());
        key.password().filter(password -> login == null).ifPresent(password -> {
            ClientSecurity.addLogin(all, SecureDefaults.ADMINISTRATOR, password);
            RegistryAccess.replaceLogin(all);
        });
    }

    private Map<String, String> readFiles() {
        Optional<String> inherited = variable("OTTLA_CLIENT_CONFIG");
        if (inherited.isPresent() && profile().isPresent()) {
            throw new UsageError(
                    "both OTTLA_PROFILE and OTTLA_CLIENT_CONFIG are set; unset one, or choose with --profile or --client-config");
        }
        Map<String, String> all = new HashMap<>();
        profile().ifPresent(name -> all.putAll(Profiles.ofUser().read(name)));
        brokersOfProfile = hosts(all.getOrDefault(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, ""));
        Map<String, String> config = clientConfig != null
                ? readProperties("--client-config", clientConfig)
                : inherited
                        .map(file -> readProperties("OTTLA_CLIENT_CONFIG", Path.of(file)))
                        .orElse(Map.of());
        namesInConfig = config.keySet();
        all.putAll(config);
        return all;
    }

    private static Map<String, String> readProperties(String source, Path file) {
        try {
            return PropertiesSettings.read(file);
        } catch (UncheckedIOException e) {
            Throwable cause = e.getCause();
            throw new CommandFailure("cannot read " + source + ": " + FailureMessages.of(cause == null ? e : cause), e);
        }
    }

    private static void addFile(List<String> arguments, String option, @Nullable Path file) {
        if (file != null) {
            arguments.addAll(List.of(option, file.toAbsolutePath().toString()));
        }
    }
}
