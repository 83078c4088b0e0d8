package io.ottla.integration.broker;

import static io.ottla.integration.broker.SecuredHttpNodes.basic;
import static io.ottla.integration.broker.SecuredHttpNodes.client;
import static io.ottla.integration.broker.SecuredHttpNodes.status;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.ottla.integration.SmallClusters;
import io.ottla.server.certificates.CertificateAuthority;
import io.ottla.testkit.OttlaCluster;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** HTTP ports that require client certificates. */
@Tag("nodes")
@Tag("part:security")
class HttpCertificatesTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static CertificateAuthority authority;
    private static String key;
    private static HttpClient certified;

    @BeforeAll
    static void issue(@TempDir Path folder) {
        authority = CertificateAuthority.openOrCreate(folder.resolve("ca"));
        key = authority
                .issue(folder.resolve("key"), "test", List.of("127.0.0.1", "localhost"))
                .toString();
        certified = client(authority, Map.of("ssl.keystore.type", "PEM", "ssl.keystore.location", key));
    }

    @Test
    void aListenersLoginRulesApplyToAllButProbes() throws Exception {
        HttpServer issuerWithoutKeys = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        issuerWithoutKeys.start();
        try (OttlaCluster node = requiringCertificates("listener.name.sasl_ssl.")
                .set("listeners", "SASL_SSL://127.0.0.1:0")
                .set("sasl.enabled.mechanisms", "PLAIN,OAUTHBEARER")
                .set(
                        "listener.name.sasl_ssl.plain.sasl.jaas.config",
                        SecuredListeners.PLAIN + "user_a=\"x\" user_b=\"x\";")
                .set(
                        "sasl.oauthbearer.jwks.endpoint.url",
                        "http://127.0.0.1:" + issuerWithoutKeys.getAddress().getPort() + "/keys")
                .set("sasl.oauthbearer.expected.audience", "kafka")
                .set("sasl.oauthbearer.expected.issuer", "test")
                .start()) {
            HttpClient plain = client(authority, Map.of());
            var metrics = request(node, "/metrics").header("Authorization", basic("a:x"));
            await().atMost(LIMIT).until(() -> status(certified, metrics) == 200);

            assertThat(status(plain, metrics)).isEqualTo(401);
            assertThat(status(plain, request(node, "/health/live"))).isEqualTo(200);
            assertThat(status(certified, metrics.setHeader("Authorization", "Bearer a.b.c")))
                    .isEqualTo(503);
            assertUsersShareConsumersWithoutAcls(node);
        } finally {
            issuerWithoutKeys.stop(0);
        }
    }

    @Test
    void aCertificateHolderIsNeverAnonymous() throws Exception {
        try (OttlaCluster node = requiringCertificates("ottla.http.")
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("super.users", "User:ANONYMOUS")
                .start()) {
            var metrics = request(node, "/metrics");
            await().atMost(LIMIT).until(() -> status(certified, metrics) == 403);

            assertThat(status(certified, metrics.header("Ottla-Passed-On", "x")))
                    .isEqualTo(401);
        }
    }

    private static void assertUsersShareConsumersWithoutAcls(OttlaCluster node) throws Exception {
        var create = request(node, "/consumers/g")
                .header("Authorization", basic("a:x"))
                .header("Content-Type", "application/vnd.kafka.v2+json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"name\":\"one\"}"));
        await().atMost(LIMIT).until(() -> status(certified, create) == 200);
        var delete = request(node, "/consumers/g/instances/one")
                .header("Authorization", basic("b:x"))
                .DELETE();
        assertThat(status(certified, delete)).isEqualTo(204);
    }

    private static OttlaCluster.Builder requiringCertificates(String prefix) {
        return SmallClusters.builder()
                .set(prefix + "ssl.keystore.type", "PEM")
                .set(prefix + "ssl.keystore.location", key)
                .set(prefix + "ssl.truststore.type", "PEM")
                .set(
                        prefix + "ssl.truststore.location",
                        authority.certificateFile().toString())
                .set(prefix + "ssl.client.auth", "required");
    }

    private static HttpRequest.Builder request(OttlaCluster node, String path) {
        return HttpRequest.newBuilder(URI.create(node.httpUrl() + path)).timeout(LIMIT);
    }
}
