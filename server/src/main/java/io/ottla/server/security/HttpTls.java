package io.ottla.server.security;

import akka.http.javadsl.ConnectionContext;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.Listener;
import io.ottla.keys.UsedCertificates;
import io.ottla.protocol.net.PortSecurity;
import io.ottla.protocol.outbound.connection.ClusterTls;
import io.ottla.protocol.tls.KafkaPem;
import io.ottla.protocol.tls.ServerTls;
import io.ottla.server.certificates.NodeCertificate;
import io.ottla.web.access.Tls;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import org.apache.kafka.common.config.SslClientAuth;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** Chooses the TLS of the HTTP port: its own key store, or else that of a Kafka listener. */
final class HttpTls {
    private static final String PREFIX = "ottla.http.";
    private static final String LISTENER = PREFIX + "ssl.listener";

    private HttpTls() {}

    static boolean hasOwnKeys(BrokerSettings settings) {
        return settings.given().containsKey(PREFIX + "ssl.keystore.location");
    }

    /** Reads the port's own stores, if it has any. */
    static Optional<Tls> own(BrokerSettings settings) {
        Map<String, String> ssl = new HashMap<>();
        settings.given().forEach((name, value) -> {
            if (name.startsWith(PREFIX + "ssl.")) {
                ssl.put(name.substring(PREFIX.length()), value.trim());
            }
        });
        return ssl.isEmpty() ? Optional.empty() : Tls.of(ssl, KafkaPem::inline);
    }

    /** The listener whose TLS the port shares. Throws an {@link IllegalArgumentException} if the named one has none. */
    static Optional<Listener> listener(BrokerSettings settings) {
        String named = settings.given().getOrDefault(LISTENER, "").strip();
        if (hasOwnKeys(settings) || named.equalsIgnoreCase("none")) {
            return Optional.empty();
        }
        Optional<Listener> found = settings.listeners().stream()
                .filter(listener ->
                        listener.protocol() == SecurityProtocol.SSL || listener.protocol() == SecurityProtocol.SASL_SSL)
                .filter(listener -> named.isEmpty() || listener.name().equalsIgnoreCase(named))
                .findFirst();
        if (found.isEmpty() && !named.isEmpty()) {
            throw new IllegalArgumentException(
                    LISTENER + "=" + named + " is not a listener with TLS; name one, or none");
        }
        return found;
    }

    /** The port's TLS. A listener's is looked up for each connection, so the port follows its reloads. */
    static Optional<Tls> of(BrokerSettings settings, PortSecurity security, Optional<ClusterTls> cluster) {
        return listener(settings)
                .map(Listener::name)
                .map(name -> shared(() -> security.tls(name).orElseThrow(), settings.forListener(name), cluster))
                .or(() -> own(settings));
    }

    private static Tls shared(Supplier<ServerTls> current, BrokerSettings settings, Optional<ClusterTls> cluster) {
        // The listener's trust store is for client certificates and need not cover the nodes.
        Optional<ClusterTls> node = NodeCertificate.authorityOf(settings).flatMap(authority -> cluster);
        return new Tls(
                ConnectionContext.httpsServer(() -> serverEngine(current.get(), settings)),
                ConnectionContext.httpsClient((host, port) ->
                        clientEngine(node.map(ClusterTls::listenerTls).orElseGet(current), host, port, node.isEmpty())),
                () -> {},
                () -> UsedCertificates.NONE,
                () -> false);
    }

    private static SSLEngine serverEngine(ServerTls tls, BrokerSettings settings) {
        SSLEngine engine = tls.jdkContext().createSSLEngine();
        engine.setUseClientMode(false);
        engine.setEnabledProtocols(restrict(engine.getEnabledProtocols(), settings.getList("ssl.enabled.protocols")));
        engine.setEnabledCipherSuites(restrict(engine.getEnabledCipherSuites(), settings.getList("ssl.cipher.suites")));
        // Health probes have no certificate, so the gate enforces "required" for each request.
        engine.setWantClientAuth(tls.clientAuth() != SslClientAuth.NONE);
        return engine;
    }

    private static String[] restrict(String[] available, List<String> allowed) {
        return Stream.of(available)
                .filter(name -> allowed.isEmpty() || allowed.contains(name))
                .toArray(String[]::new);
    }

    /** Node certificates need no host check, because the cluster's CA signs nodes only. */
    private static SSLEngine clientEngine(ServerTls tls, String host, int port, boolean checkHost) {
        SSLEngine engine = tls.jdkContext().createSSLEngine(host, port);
        engine.setUseClientMode(true);
        var parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(checkHost ? "https" : "");
        engine.setSSLParameters(parameters);
        return engine;
    }
}
