package io.ottla.integration.broker;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.ottla.server.certificates.CertificateAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLParameters;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.keys.EllipticCurves;
import org.jose4j.lang.JoseException;

/** A token issuer behind a private CA, which also asks for a client certificate. It answers 503 on paths that are not published. */
final class CompanyIssuer implements AutoCloseable {
    final Path trustStore;
    final Path clientKey;

    private final PublicJsonWebKey key;
    private final HttpsServer server;
    private final Set<String> published = ConcurrentHashMap.newKeySet();

    CompanyIssuer(Path folder) throws IOException, JoseException {
        CertificateAuthority authority = CertificateAuthority.openOrCreate(folder.resolve("ca"));
        trustStore = authority.certificateFile();
        clientKey = authority.issue(folder.resolve("client"), "client", List.of("127.0.0.1"));
        key = EcJwkGenerator.generateJwk(EllipticCurves.P256);
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(
                mutualTls(authority.issue(folder.resolve("issuer"), "issuer", List.of("127.0.0.1"))));
        byte[] keys = new JsonWebKeySet(key).toJson().getBytes(UTF_8);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(
                    published.contains(exchange.getRequestURI().getPath()) ? 200 : 503, keys.length);
            exchange.getResponseBody().write(keys);
            exchange.close();
        });
        server.start();
    }

    private HttpsConfigurator mutualTls(Path keyStore) {
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(new ConfigDef()
                    .withClientSslSupport()
                    .parse(Map.of(
                            "ssl.keystore.type",
                            "PEM",
                            "ssl.keystore.location",
                            keyStore.toString(),
                            "ssl.truststore.type",
                            "PEM",
                            "ssl.truststore.location",
                            trustStore.toString())));
            return new HttpsConfigurator(factory.sslContext()) {
                @Override
                public void configure(HttpsParameters connection) {
                    SSLParameters parameters = getSSLContext().getDefaultSSLParameters();
                    parameters.setNeedClientAuth(true);
                    connection.setSSLParameters(parameters);
                }
            };
        }
    }

    String url(String path) {
        return "https://127.0.0.1:" + server.getAddress().getPort() + path;
    }

    void publish(String path) {
        published.add(path);
    }

    String token(String user, String audience) throws JoseException {
        return SecuredListeners.signedToken(key, user, audience);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
