package io.ottla.web.access;

import static java.util.Objects.requireNonNull;

import akka.http.javadsl.ConnectionContext;
import akka.http.javadsl.HttpsConnectionContext;
import io.ottla.keys.Reloader;
import io.ottla.keys.UsedCertificates;
import java.io.File;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS by the settings that Kafka's own ports have: keys and certificates as PEM, PKCS12 or JKS.
 *
 * @param server for the front
 * @param client for calls to the fronts of other nodes
 * @param reload reads changed files again, for new connections; blocks
 * @param certificates those of the port's own stores
 * @param isOutdated whether changed files could not be applied
 */
public record Tls(
        HttpsConnectionContext server,
        HttpsConnectionContext client,
        Runnable reload,
        Supplier<UsedCertificates> certificates,
        BooleanSupplier isOutdated) {
    private static final Logger log = LoggerFactory.getLogger(Tls.class);
    private static final String KEYSTORE = SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG;
    private static final String CLIENT_AUTH = "ssl.client.auth";

    /**
     * TLS by these settings, whose names begin with {@code ssl.}; none if they name no keystore.
     *
     * @param prepare adapts the settings for Kafka's engine factory, each time the files are read
     * @throws IllegalArgumentException that says what is wrong with them
     */
    public static Optional<Tls> of(Map<String, String> settings, UnaryOperator<Map<String, String>> prepare) {
        return settings.containsKey(KEYSTORE)
                ? Optional.of(reloading(settings, () -> {
                    requireContent(settings);
                    return factory(prepare.apply(settings));
                }))
                : Optional.empty();
    }

    private static Tls reloading(Map<String, String> settings, Supplier<DefaultSslEngineFactory> load) {
        List<String> files = files(settings);
        Supplier<List<String>> version =
                () -> files.stream().map(Reloader::versionOf).toList();
        Reloader reloader = new Reloader("The HTTP port", "certificates", version.get());
        AtomicReference<DefaultSslEngineFactory> engines = new AtomicReference<>(load.get());
        return new Tls(
                ConnectionContext.httpsServer(
                        () -> requireNonNull(engines.get()).createServerSslEngine("", 0)),
                ConnectionContext.httpsClient(
                        (host, port) -> requireNonNull(engines.get()).createClientSslEngine(host, port, "https")),
                () -> {
                    if (reloader.refresh(version.get(), () -> engines.set(load.get()))) {
                        log.info("The HTTP port has reloaded {}", files);
                    }
                },
                () -> {
                    DefaultSslEngineFactory current = requireNonNull(engines.get());
                    return UsedCertificates.of(current.keystore(), current.truststore());
                },
                reloader::isOutdated);
    }

    private static List<String> files(Map<String, String> settings) {
        return settings.entrySet().stream()
                .filter(setting -> setting.getKey().endsWith(".location"))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** An empty file has no type, so Kafka would ask for the password of a Java key store. */
    private static void requireContent(Map<String, String> settings) {
        for (String name : files(settings)) {
            File file = new File(name);
            if (file.isFile() && file.length() == 0) {
                throw new IllegalArgumentException("TLS cannot be set up: " + name + " is empty");
            }
        }
    }

    private static DefaultSslEngineFactory factory(Map<String, String> settings) {
        // The JDK has only this process-wide switch, and reads it at the first handshake that it serves.
        System.getProperties().putIfAbsent("jdk.tls.rejectClientInitiatedRenegotiation", "true");
        DefaultSslEngineFactory factory = new DefaultSslEngineFactory();
        try {
            factory.configure(config(settings));
            factory.createServerSslEngine("", 0);
        } catch (KafkaException | IllegalArgumentException e) {
            Throwable reason = e;
            while (reason.getCause() != null) {
                reason = reason.getCause();
            }
            throw new IllegalArgumentException("TLS cannot be set up: " + reason.getMessage(), e);
        }
        return factory;
    }

    private static Map<String, Object> config(Map<String, String> settings) {
        ConfigDef known = new ConfigDef();
        SslConfigs.addClientSslSupport(known);
        Map<String, Object> config = new HashMap<>(known.parse(settings));
        config.put(CLIENT_AUTH, settings.getOrDefault(CLIENT_AUTH, "none"));
        return config;
    }
}
