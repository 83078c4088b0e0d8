package io.ottla.protocol.outbound.connection;

import io.ottla.keys.UsedCertificates;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/** Builds a {@link KafkaConnector} from Kafka's client settings. */
final class ConnectorSettings {
    private static final String PROTOCOL = "security.protocol";
    private static final String CONNECT_MS = "socket.connection.setup.timeout.ms";
    private static final String LOGIN_MS = "request.timeout.ms";
    private static final ConfigDef DEFINITION = new ConfigDef()
            .define(
                    PROTOCOL,
                    ConfigDef.Type.STRING,
                    "PLAINTEXT",
                    ConfigDef.CaseInsensitiveValidString.in("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"),
                    ConfigDef.Importance.HIGH,
                    "")
            .define(CONNECT_MS, ConfigDef.Type.LONG, 10_000L, ConfigDef.Range.atLeast(1), ConfigDef.Importance.LOW, "")
            .define(LOGIN_MS, ConfigDef.Type.LONG, 30_000L, ConfigDef.Range.atLeast(1), ConfigDef.Importance.LOW, "")
            .withClientSslSupport()
            .withClientSaslSupport();

    private ConnectorSettings() {}

    static KafkaConnector read(Map<String, ?> settings) {
        return parse(
                settings,
                values -> new KafkaConnector(
                        engines(values).orElse(null),
                        protocol(values).startsWith("SASL") ? mechanism(values) : null,
                        duration(values, CONNECT_MS),
                        duration(values, LOGIN_MS)));
    }

    static Optional<BiFunction<String, Integer, SSLEngine>> tls(Map<String, ?> settings) {
        return parse(settings, ConnectorSettings::engines);
    }

    static UsedCertificates certificates(Map<String, ?> settings) {
        return parse(settings, ConnectorSettings::stores)
                .map(stores -> UsedCertificates.of(stores.keystore(), stores.truststore()))
                .orElse(UsedCertificates.NONE);
    }

    private static <T> T parse(Map<String, ?> settings, Function<Map<String, Object>, T> build) {
        try {
            return build.apply(DEFINITION.parse(settings));
        } catch (KafkaException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static String protocol(Map<String, Object> values) {
        return String.valueOf(values.get(PROTOCOL)).toUpperCase(Locale.ROOT);
    }

    private static SaslMechanism mechanism(Map<String, Object> values) {
        return KerberosMechanism.NAME.equals(values.get("sasl.mechanism"))
                ? new KerberosMechanism(values)
                : new JaasMechanism(values);
    }

    private static Duration duration(Map<String, Object> values, String name) {
        return Duration.ofMillis((Long) Objects.requireNonNull(values.get(name)));
    }

    private static Optional<BiFunction<String, Integer, SSLEngine>> engines(Map<String, Object> values) {
        String hostCheck = (String) values.get("ssl.endpoint.identification.algorithm");
        return stores(values).map(factory -> (host, port) -> factory.createClientSslEngine(host, port, hostCheck));
    }

    /** Empty without TLS. */
    private static Optional<DefaultSslEngineFactory> stores(Map<String, Object> values) {
        if (!protocol(values).endsWith("SSL")) {
            return Optional.empty();
        }
        if (values.get("ssl.engine.factory.class") != null) {
            throw new IllegalArgumentException("ssl.engine.factory.class is not supported: use key stores or PEM");
        }
        DefaultSslEngineFactory factory = new DefaultSslEngineFactory();
        factory.configure(values);
        return Optional.of(factory);
    }
}
