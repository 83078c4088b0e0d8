package io.ottla.server.cli.options;

import io.ottla.serdes.registry.RegistryCredentials;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.FailureMessages;
import io.ottla.text.TextFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigException;

/** Reads the file of {@code --registry-config}, which has the settings of serializers. */
public final class RegistryAccess {

    private static final String USER = "basic.auth.user.info";
    private static final String TOKEN = "bearer.auth.token";
    private static final String PREFIX = "schema.registry.";
    private static final String SSL = "ssl.";

    private RegistryAccess() {}

    /**
     * Reads the file.
     *
     * @throws CommandFailure that says what is wrong with it
     */
    public static RegistryCredentials of(Path file) {
        Map<String, String> settings = read(file);
        try {
            return RegistryCredentials.of(
                    Optional.ofNullable(settings.get(USER)), Optional.ofNullable(settings.get(TOKEN)), settings);
        } catch (ConfigException e) {
            throw new CommandFailure("--registry-config " + file + ": " + e.getMessage());
        }
    }

    /** What a client config holds for the registry at its own {@code schema.registry.url}; empty if it holds nothing. */
    static Optional<RegistryCredentials> ofClientConfig(CredentialOptions file, URI address) {
        Optional<String> user = file.setting(PREFIX + USER)
                .or(() -> file.setting(USER))
                .or(() -> Optional.ofNullable(address.getUserInfo()));
        Optional<String> token = file.setting(PREFIX + TOKEN).or(() -> file.setting(TOKEN));
        Map<String, String> tls = new HashMap<>();
        file.settings().keySet().stream()
                .filter(name -> name.startsWith(PREFIX + SSL))
                .forEach(name -> tls.put(
                        name.substring(PREFIX.length()), file.setting(name).orElse("")));
        return user.isEmpty() && token.isEmpty() && tls.isEmpty()
                ? Optional.empty()
                : Optional.of(RegistryCredentials.of(user, token, tls.isEmpty() ? file.settings() : tls));
    }

    /** Takes the registry's own credentials out of a client config, so that the Kafka client's login counts there too. */
    static void replaceLogin(Map<String, String> settings) {
        boolean had = settings.keySet().removeAll(List.of(USER, TOKEN, PREFIX + USER, PREFIX + TOKEN));
        settings.computeIfPresent(Profiles.REGISTRY, (name, urls) -> urls.replaceAll("//[^/]*@", "//"));
        // A registry with its own TLS settings gets only the login that the file names for it.
        if (had && settings.keySet().stream().anyMatch(name -> name.startsWith(PREFIX + SSL))) {
            ClientSecurity.userInfo(settings).ifPresent(login -> settings.put(USER, login));
        }
    }

    /** The settings without the prefix that sets them apart from those of a client's own connection. */
    private static Map<String, String> read(Path file) {
        Map<String, String> properties;
        try {
            properties = TextFiles.readProperties(file);
        } catch (IOException | IllegalArgumentException e) {
            throw new CommandFailure("cannot read --registry-config " + file + ": " + FailureMessages.of(e), e);
        }
        Map<String, String> settings = new HashMap<>();
        for (String name : properties.keySet()) {
            String plain = name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : name;
            if (!plain.equals(USER) && !plain.equals(TOKEN) && !plain.startsWith(SSL)) {
                throw new CommandFailure("--registry-config " + file + ": unknown setting " + name + "; known are "
                        + USER + ", " + TOKEN + " and " + PREFIX + SSL + "*");
            }
            settings.put(plain, properties.getOrDefault(name, "").strip());
        }
        return settings;
    }
}
