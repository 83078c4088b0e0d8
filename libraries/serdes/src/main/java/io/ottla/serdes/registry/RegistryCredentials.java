package io.ottla.serdes.registry;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/**
 * How a client authenticates to a registry, and which certificates it trusts.
 *
 * @param authorization the value of the Authorization header
 * @param tls the trusted certificates and the client's own; the JVM's defaults if empty
 */
public record RegistryCredentials(Optional<String> authorization, Optional<SSLContext> tls) {
    /** No authentication, and the JVM's trusted certificates. */
    public static final RegistryCredentials NONE = new RegistryCredentials(Optional.empty(), Optional.empty());

    /**
     * Builds credentials.
     *
     * @param userInfo {@code user:password}; takes precedence over the bearer token
     * @param settings Kafka's {@code ssl.*} settings; others are ignored. New connections use changed files
     * @throws ConfigException if a key store or trust store cannot be loaded
     */
    public static RegistryCredentials of(Optional<String> userInfo, Optional<String> token, Map<String, ?> settings) {
        return new RegistryCredentials(
                userInfo.map(info ->
                                "Basic " + Base64.getEncoder().encodeToString(info.getBytes(StandardCharsets.UTF_8)))
                        .or(() -> token.map(value -> "Bearer " + value)),
                sslContext(settings));
    }

    private static Optional<SSLContext> sslContext(Map<String, ?> settings) {
        Map<String, Object> ssl = new HashMap<>(settings);
        ssl.entrySet()
                .removeIf(setting -> !setting.getKey().startsWith("ssl.")
                        || ("".equals(setting.getValue()) && !setting.getKey().endsWith("password")));
        if (ssl.isEmpty()) {
            return Optional.empty();
        }
        List<Path> files = Stream.of("ssl.keystore.location", "ssl.truststore.location")
                .map(ssl::get)
                .filter(Objects::nonNull)
                .map(file -> Path.of(file.toString().strip()))
                .toList();
        return Optional.of(ReloadingTls.following(files, () -> load(ssl)));
    }

    private static SSLContext load(Map<String, Object> ssl) {
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(new ConfigDef().withClientSslSupport().parse(ssl));
            return factory.sslContext();
        } catch (KafkaException e) {
            String cause = e.getCause() == null ? "" : " (" + e.getCause().getMessage() + ")";
            throw new ConfigException(
                    "TLS cannot be set up: " + e.getMessage() + cause + "; check schema.registry.ssl.*");
        }
    }

    /** Leaves the secrets out. */
    @Override
    public String toString() {
        return "RegistryCredentials";
    }
}
