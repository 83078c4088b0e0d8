package io.ottla.web.access;

import akka.http.javadsl.ConnectionContext;
import akka.http.javadsl.HttpsConnectionContext;
import io.ottla.text.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/**
 * TLS by the settings that Kafka's own ports have: keys and certificates as PEM, PKCS12 or JKS.
 *
 * @param server for the front
 * @param client for calls to the fronts of other nodes
 * @param reload reads changed files again, for new connections; blocks
 */
public record Tls(HttpsConnectionContext server, HttpsConnectionContext client, Runnable reload) {
    private static final String KEYSTORE = SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG;
    private static final String CLIENT_AUTH = "ssl.client.auth";

    /**
     * TLS by these settings, whose names begin with {@code ssl.}; none if they name no keystore.
     *
     * @throws IllegalArgumentException that says what is wrong with them
     */
    public static Optional<Tls> of(Map<String, String> settings) {
        return settings.containsKey(KEYSTORE)
                ? Optional.of(new Tls(new ReloadingStores(settings, () -> factory(settings))))
                : Optional.empty();
    }

    private Tls(ReloadingStores stores) {
        this(
                ConnectionContext.httpsServer(() -> stores.engines().createServerSslEngine("", 0)),
                ConnectionContext.httpsClient(
                        (host, port) -> stores.engines().createClientSslEngine(host, port, "https")),
                stores::reload);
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
        Map<String, String> inlined = new HashMap<>(settings);
        inlinePem(inlined, "ssl.keystore.", "key", "certificate.chain");
        inlinePem(inlined, "ssl.truststore.", "certificates");
        ConfigDef known = new ConfigDef();
        SslConfigs.addClientSslSupport(known);
        Map<String, Object> config = new HashMap<>(known.parse(inlined));
        config.put(CLIENT_AUTH, settings.getOrDefault(CLIENT_AUTH, "none"));
        return config;
    }

    /** Passes a PEM file as text, because Kafka reads files as UTF-8 only. */
    private static void inlinePem(Map<String, String> settings, String store, String... contents) {
        String file = "PEM".equals(settings.get(store + "type")) ? settings.remove(store + "location") : null;
        if (file != null) {
            try {
                String text = TextFiles.read(Path.of(file));
                List.of(contents).forEach(name -> settings.put(store + name, text));
            } catch (IOException e) {
                throw new IllegalArgumentException("cannot read " + file + ": " + e.getMessage());
            }
        }
    }
}
