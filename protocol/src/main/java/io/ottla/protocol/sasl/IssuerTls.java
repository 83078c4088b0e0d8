package io.ottla.protocol.sasl;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.protocol.tls.KafkaPem;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/** The trust store and the client certificate for calls to a token issuer (KIP-768). */
public final class IssuerTls {
    private static final String MECHANISM = OAuthBearerLoginModule.OAUTHBEARER_MECHANISM;

    private IssuerTls() {}

    /**
     * The sockets for a client's {@code ssl.*} settings; empty without any, for the JVM's authorities. Blocks.
     *
     * @throws IllegalArgumentException with the cause
     */
    public static Optional<SSLSocketFactory> of(Map<String, String> ssl) {
        if (ssl.isEmpty()) {
            return Optional.empty();
        }
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(new ConfigDef().withClientSslSupport().parse(KafkaPem.inline(ssl)));
            return Optional.of(factory.sslContext().getSocketFactory());
        } catch (KafkaException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the TLS settings for the token issuer are unusable: " + e.getMessage(), e);
        }
    }

    /** As {@link #of}, for the options of a listener's OAuthBearerLoginModule. They count only for an https: address. */
    public static Optional<SSLSocketFactory> ofListener(String listener, BrokerSettings broker) {
        BrokerSettings settings = broker.forMechanism(listener, MECHANISM);
        if (!settings.findString("sasl.oauthbearer.jwks.endpoint.url")
                .orElse("")
                .startsWith("https:")) {
            return Optional.empty();
        }
        Map<String, String> ssl = new HashMap<>();
        for (AppConfigurationEntry module : modules(listener, settings)) {
            if (module.getLoginModuleName().equals(OAuthBearerLoginModule.class.getName())) {
                module.getOptions().forEach((option, value) -> {
                    if (option != null && option.startsWith("ssl.")) {
                        ssl.putIfAbsent(option, String.valueOf(value));
                    }
                });
            }
        }
        return of(ssl);
    }

    /** Reads {@code sasl.jaas.config}, else the JVM's JAAS file. The mechanism needs neither. */
    private static List<AppConfigurationEntry> modules(String listener, BrokerSettings settings) {
        Optional<String> inline = settings.findSecret("sasl.jaas.config");
        Map<String, Password> config = new HashMap<>();
        inline.ifPresent(text -> config.put("oauthbearer.sasl.jaas.config", new Password(text)));
        try {
            return JaasContext.loadServerContext(new ListenerName(listener), MECHANISM, config)
                    .configurationEntries();
        } catch (RuntimeException absentOrMalformed) {
            if (inline.filter(text -> text.contains("ssl.")).isEmpty()) {
                return List.of();
            }
        }
        // The parser's message may quote a password.
        throw new IllegalArgumentException("the sasl.jaas.config of OAUTHBEARER is malformed; write "
                + OAuthBearerLoginModule.class.getName() + " required ssl.truststore.location=\"FILE\";");
    }
}
