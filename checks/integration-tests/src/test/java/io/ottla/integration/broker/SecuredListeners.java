package io.ottla.integration.broker;

import io.ottla.server.certificates.CertificateAuthority;
import io.ottla.testkit.OttlaCluster;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.keys.EllipticCurves;
import org.jose4j.lang.JoseException;

/** One broker with two mutual TLS listeners, AUTO and JDK, and the SASL_SSL listener LOGIN; and settings for its clients. */
final class SecuredListeners implements AutoCloseable {
    static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    static final String PLAIN_USERS = "listener.name.login.plain.sasl.jaas.config";

    final OttlaCluster cluster;
    private final Path folder;
    private final CertificateAuthority authority;
    private final PublicJsonWebKey issuerKey;

    SecuredListeners(Path folder) throws IOException, JoseException {
        this.folder = folder;
        authority = CertificateAuthority.openOrCreate(folder.resolve("ca"));
        issuerKey = EcJwkGenerator.generateJwk(EllipticCurves.P256);
        Path keys = Files.writeString(folder.resolve("keys.json"), new JsonWebKeySet(issuerKey).toJson());
        cluster = OttlaCluster.builder()
                .set("listeners", "PLAINTEXT://127.0.0.1:0,AUTO://127.0.0.1:0,JDK://127.0.0.1:0,LOGIN://127.0.0.1:0")
                .set("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,AUTO:SSL,JDK:SSL,LOGIN:SASL_SSL")
                .set("listener.name.jdk.ottla.ssl.engine", "jdk")
                .set(
                        "ssl.keystore.location",
                        Files.copy(issue("broker"), brokerKey()).toString())
                .set("ssl.truststore.location", authority.certificateFile().toString())
                .set("ssl.client.auth", "required")
                .set("ssl.principal.mapping.rules", "RULE:^.*CN=([^,]*).*$/$1/U")
                .set("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER")
                .set(PLAIN_USERS, PLAIN + "user_alice=\"right\";")
                .set("listener.name.login.scram-sha-512.connections.max.reauth.ms", "1000")
                .set("sasl.oauthbearer.jwks.endpoint.url", keys.toUri().toString())
                .set("sasl.oauthbearer.expected.audience", "kafka")
                .set("sasl.oauthbearer.allow.unverified.issuer", "true")
                .set("delegation.token.secret.key", "test key")
                .firstUser("alice", "right")
                .start();
    }

    Path brokerKey() {
        return folder.resolve("broker.pem");
    }

    Path issue(String name) {
        return authority.issue(folder.resolve(UUID.randomUUID().toString()), name, List.of("127.0.0.1"));
    }

    Map<String, Object> tls(String listener) {
        Map<String, Object> settings = new HashMap<>();
        settings.put("bootstrap.servers", cluster.listener(listener));
        settings.put("security.protocol", "SSL");
        settings.put("ssl.truststore.type", "PEM");
        settings.put("ssl.truststore.location", authority.certificateFile().toString());
        return settings;
    }

    Map<String, Object> mutualTls(String listener, String name) {
        Map<String, Object> settings = tls(listener);
        settings.put("ssl.keystore.type", "PEM");
        settings.put("ssl.keystore.location", issue(name).toString());
        return settings;
    }

    Map<String, Object> password(String mechanism, String user, String password, String... options) {
        String module =
                mechanism.equals("PLAIN") ? PLAIN : "org.apache.kafka.common.security.scram.ScramLoginModule required ";
        return sasl(
                mechanism,
                module + "username=\"%s\" password=\"%s\" %s;".formatted(user, password, String.join(" ", options)));
    }

    static String signedToken(PublicJsonWebKey issuerKey, String user, String audience) throws JoseException {
        return signedToken(issuerKey, user, audience, 3600);
    }

    static String signedToken(PublicJsonWebKey issuerKey, String user, String audience, int lifetimeSeconds)
            throws JoseException {
        long now = Instant.now().getEpochSecond();
        JsonWebSignature jwt = new JsonWebSignature();
        jwt.setPayload("{\"sub\":\"%s\",\"aud\":\"%s\",\"iat\":%s,\"exp\":%s}"
                .formatted(user, audience, now, now + lifetimeSeconds));
        jwt.setKey(issuerKey.getPrivateKey());
        jwt.setAlgorithmHeaderValue("ES256");
        return jwt.getCompactSerialization();
    }

    Map<String, Object> bearer(String user, String audience) throws JoseException {
        Map<String, Object> settings = sasl(
                "OAUTHBEARER",
                "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required token=\""
                        + signedToken(issuerKey, user, audience) + "\";");
        settings.put("sasl.login.callback.handler.class", FixedBearerToken.class);
        return settings;
    }

    private Map<String, Object> sasl(String mechanism, String jaas) {
        Map<String, Object> settings = tls("LOGIN");
        settings.putAll(Map.of("security.protocol", "SASL_SSL", "sasl.mechanism", mechanism, "sasl.jaas.config", jaas));
        return settings;
    }

    Socket connect(String listener) throws IOException {
        String[] address = cluster.listener(listener).split(":");
        Socket socket = new Socket(address[0], Integer.parseInt(address[1]));
        socket.setSoTimeout(60_000);
        return socket;
    }

    /** The certificate that a new connection is shown. */
    Certificate servedCertificate(String listener) throws IOException {
        try (SSLSocket socket = connectWithTls(listener, mutualTls(listener, "carol"))) {
            socket.startHandshake();
            return socket.getSession().getPeerCertificates()[0];
        }
    }

    SSLSocket connectWithTls(String listener, Map<String, Object> client) throws IOException {
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(new AdminClientConfig(client).values());
            Socket plain = connect(listener);
            return (SSLSocket)
                    factory.sslContext().getSocketFactory().createSocket(plain, "127.0.0.1", plain.getPort(), true);
        }
    }

    @Override
    public void close() {
        cluster.close();
    }
}
