package io.ottla.protocol.listener;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.Listener;
import io.ottla.protocol.sasl.BearerTokens;
import io.ottla.protocol.sasl.Credentials;
import io.ottla.protocol.sasl.SaslOptions;
import io.ottla.protocol.tls.ServerTls;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.config.SslClientAuth;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * How a listener encrypts and authenticates: by TLS, SASL or both.
 *
 * @param settings the broker's settings with the listener's own applied
 */
public record ListenerSecurity(BrokerSettings settings, Optional<ServerTls> tls, Optional<SaslOptions> sasl) {
    /**
     * Reads a listener's settings and the files that they name. Blocks.
     *
     * @param running the SASL mechanisms that the listener uses now
     * @throws IllegalArgumentException with the cause and the way out
     */
    public static ListenerSecurity load(
            Listener listener, BrokerSettings broker, Credentials credentials, Optional<SaslOptions> running) {
        BrokerSettings settings = broker.forListener(listener.name());
        settings.refusePlugins("principal.builder.class");
        boolean hasSasl = listener.protocol() != SecurityProtocol.SSL;
        boolean hasTls = listener.protocol() != SecurityProtocol.SASL_PLAINTEXT;
        return new ListenerSecurity(
                settings,
                hasTls ? Optional.of(loadTls(listener.name(), broker, hasSasl)) : Optional.empty(),
                hasSasl
                        ? Optional.of(SaslOptions.load(listener.name(), broker, credentials, running))
                        : Optional.empty());
    }

    /** The listeners of a broker that use TLS or SASL. */
    public static List<Listener> securedListeners(BrokerSettings broker) {
        return broker.listeners().stream()
                .filter(listener -> listener.protocol() != SecurityProtocol.PLAINTEXT)
                .toList();
    }

    private static ServerTls loadTls(String listener, BrokerSettings broker, boolean hasSasl) {
        BrokerSettings settings = broker.forListener(listener);
        settings.refusePlugins("ssl.engine.factory.class");
        return ServerTls.load(settings, clientAuth(listener, broker, hasSasl));
    }

    /** With SASL, only the listener's own {@code ssl.client.auth} counts (KIP-684). */
    private static SslClientAuth clientAuth(String listener, BrokerSettings broker, boolean hasSasl) {
        boolean asks = !hasSasl || broker.isSetForListener(listener, "ssl.client.auth");
        return asks
                ? SslClientAuth.forConfig(broker.forListener(listener).getString("ssl.client.auth"))
                : SslClientAuth.NONE;
    }

    /**
     * A copy with only the trust store read again. If that is unusable, a serving listener keeps its authorities. A
     * starting one trusts nobody, because its settings file may name authorities that were removed dynamically.
     */
    ListenerSecurity reloadTrust(String listener, BrokerSettings broker, boolean serving) {
        SslClientAuth auth = clientAuth(listener, broker, sasl.isPresent());
        try {
            return new ListenerSecurity(
                    settings, tls.map(running -> running.withTrustOf(broker.forListener(listener), auth)), sasl);
        } catch (IllegalArgumentException unusable) {
            return serving
                    ? this
                    : new ListenerSecurity(settings, tls.map(running -> running.trustingNobody(auth)), sasl);
        }
    }

    /** A copy with the key store and the trust store read again; throws as {@link #load} does. */
    public ListenerSecurity reloadTls(String listener, BrokerSettings broker, boolean keepNames) {
        ServerTls next = loadTls(listener, broker, sasl.isPresent());
        if (keepNames) {
            tls.ifPresent(next::checkReplaces);
        }
        return new ListenerSecurity(settings, Optional.of(next), sasl);
    }

    /** A copy with the SASL settings read again; throws as {@link #load} does. */
    public ListenerSecurity reloadSasl(String listener, BrokerSettings broker, Credentials credentials) {
        return new ListenerSecurity(settings, tls, Optional.of(SaslOptions.load(listener, broker, credentials, sasl)));
    }

    /** The token verifier, if OAUTHBEARER is enabled. */
    public Optional<BearerTokens> bearer() {
        return sasl.flatMap(SaslOptions::bearer);
    }

    /** Kafka's name for this combination. */
    public SecurityProtocol protocol() {
        if (sasl.isEmpty()) {
            return SecurityProtocol.SSL;
        }
        return tls.isPresent() ? SecurityProtocol.SASL_SSL : SecurityProtocol.SASL_PLAINTEXT;
    }
}
