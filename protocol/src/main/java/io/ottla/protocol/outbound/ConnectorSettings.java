package io.ottla.protocol.outbound;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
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
        try {
            Map<String, Object> values = DEFINITION.parse(settings);
            String protocol = String.valueOf(values.get(PROTOCOL)).toUpperCase(Locale.ROOT);
            return new KafkaConnector(
                    protocol.endsWith("SSL") ? engines(values) : null,
                    protocol.startsWith("SASL") ? mechanism(values) : null,
                    duration(values, CONNECT_MS),
                    duration(values, LOGIN_MS));
        } catch (KafkaException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static SaslMechanism mechanism(Map<String, Object> values) {
        return KerberosMechanism.NAME.equals(values.get("sasl.mechanism"))
                ? new KerberosMechanism(values)
                : new JaasMechanism(values);
    }

    private static Duration duration(Map<String, Object> values, String name) {
        return Duration.ofMillis((Long) Objects.requireNonNull(values.get(name)));
    }

    private static BiFunction<String, Integer, SSLEngine> engines(Map<String, Object> values) {
        if (values.get("ssl.engine.factory.class") != null) {
            throw new IllegalArgumentException("ssl.engine.factory.class is not supported: use key stores or PEM");
        }
        DefaultSslEngineFactory factory = new DefaultSslEngineFactory();
        factory.configure(values);
        String hostCheck = (String) values.get("ssl.endpoint.identification.algorithm");
        return (host, port) -> factory.createClientSslEngine(host, port, hostCheck);
    }
}
