package io.ottla.server.cli.options;

import io.ottla.actors.config.PropertiesSettings;
import io.ottla.serdes.registry.RegistryCredentials;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.FailureMessages;
import io.ottla.server.cli.command.UsageError;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The login and TLS options of every command that calls a node, over the Kafka protocol or HTTP. */
public final class CredentialOptions {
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

    private @Nullable Map<String, String> settings;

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
        addFile(arguments, "--client-config", clientConfig);
        if (login != null) {
            arguments.addAll(List.of("--login", login));
        }
        addFile(arguments, "--login-password-file", passwordFile);
        addFile(arguments, "--tls-ca", authority);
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
        if (httpConfig != null) {
            return RegistryAccess.of(httpConfig);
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
        Map<String, String> all = new HashMap<>();
        String inherited = System.getenv("OTTLA_CLIENT_CONFIG");
        if (clientConfig != null) {
            all.putAll(readProperties("--client-config", clientConfig));
        } else if (inherited != null && !inherited.isBlank()) {
            all.putAll(readProperties("OTTLA_CLIENT_CONFIG", Path.of(inherited)));
        }
        // The JDK takes its store types in any case, but Kafka's clients know PEM in capitals only.
        all.replaceAll(
                (name, value) -> name.endsWith("store.type") && value.strip().equalsIgnoreCase("PEM") ? "PEM" : value);
        if (authority != null) {
            if (!Files.isReadable(authority)) {
                throw new CommandFailure("--tls-ca " + authority + " does not exist or is not readable");
            }
            ClientSecurity.addTrust(all, authority);
        }
        if (login != null) {
            ClientSecurity.addLogin(all, login, Passwords.existing(login, "--login-password-file", passwordFile));
        }
        if (ClientSecurity.usesSasl(all)) {
            Optional.ofNullable(all.get(ClientSecurity.JAAS)).ifPresent(ClientSecurity::loginOptions);
        }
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
