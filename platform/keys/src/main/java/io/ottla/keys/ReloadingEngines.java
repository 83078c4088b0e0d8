package io.ottla.keys;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.auth.SslEngineFactory;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.jspecify.annotations.Nullable;

/**
 * An {@code ssl.engine.factory.class} for Kafka clients that outlive their certificates. Kafka's own factory reads its files
 * once. This one looks at them before each connection, on the client's thread, and keeps what it has while they are unusable.
 */
public class ReloadingEngines implements SslEngineFactory {
    private Map<String, ?> settings = Map.of();
    private DefaultSslEngineFactory engines = new DefaultSslEngineFactory();
    private @Nullable Reloader reloader;

    /** Kafka's client creates it, and then configures it. */
    public ReloadingEngines() {}

    @Override
    public final synchronized void configure(Map<String, ?> given) {
        settings = new HashMap<>(given);
        if (given.get(SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG) != null) {
            // A connector's own authorities replace the file that it inherits. Kafka refuses to have both.
            settings.remove(SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG);
        }
        if ("PEM".equals(settings.get(SslConfigs.SSL_TRUSTSTORE_TYPE_CONFIG))
                && isBinary(settings.get(SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG))) {
            // A connector's own store inherits the type of the node's file. This type reads PKCS12 too.
            Map<String, Object> retyped = new HashMap<>(settings);
            retyped.put(SslConfigs.SSL_TRUSTSTORE_TYPE_CONFIG, SslConfigs.DEFAULT_SSL_TRUSTSTORE_TYPE);
            settings = retyped;
        }
        reloader = new Reloader("A Kafka client of the node", "certificates", version());
        engines.configure(settings);
    }

    /** Throws if changed files must not be used although Kafka can read them. */
    protected void checkChangedFiles(Map<String, ?> clientSettings) {}

    @Override
    public final SSLEngine createClientSslEngine(String host, int port, String endpointIdentification) {
        return current().createClientSslEngine(host, port, endpointIdentification);
    }

    @Override
    public final SSLEngine createServerSslEngine(String host, int port) {
        return current().createServerSslEngine(host, port);
    }

    @Override
    public final boolean shouldBeRebuilt(Map<String, Object> next) {
        return current().shouldBeRebuilt(next);
    }

    @Override
    public final Set<String> reconfigurableConfigs() {
        return SslConfigs.RECONFIGURABLE_CONFIGS;
    }

    @Override
    public final KeyStore keystore() {
        return current().keystore();
    }

    @Override
    public final KeyStore truststore() {
        return current().truststore();
    }

    @Override
    public final synchronized void close() {
        engines.close();
    }

    private synchronized DefaultSslEngineFactory current() {
        Objects.requireNonNull(reloader, "the factory is not configured").refresh(version(), this::reload);
        return engines;
    }

    private static boolean isBinary(@Nullable Object file) {
        try {
            return file != null
                    && Files.readString(Path.of(file.toString()), StandardCharsets.ISO_8859_1)
                                    .indexOf(0)
                            >= 0;
        } catch (IOException reportedByKafka) {
            return false;
        }
    }

    private void reload() {
        checkChangedFiles(settings);
        DefaultSslEngineFactory next = new DefaultSslEngineFactory();
        next.configure(settings);
        engines = next;
    }

    private List<String> version() {
        return Stream.of(SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG, SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG)
                .map(settings::get)
                .filter(Objects::nonNull)
                .map(file -> Reloader.versionOf(file.toString()))
                .toList();
    }
}
