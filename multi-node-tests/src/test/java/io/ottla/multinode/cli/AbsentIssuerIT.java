package io.ottla.multinode.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.interfaces.RSAPublicKey;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The ready line, and with it systemd's notice, waits for the keys of the token issuer. */
@Tag("system")
@Tag("part:security")
class AbsentIssuerIT {
    private final AtomicBoolean published = new AtomicBoolean();
    private HttpServer issuer;

    @BeforeEach
    void startIssuer() throws IOException, GeneralSecurityException {
        RSAPublicKey key = (RSAPublicKey)
                KeyPairGenerator.getInstance("RSA").generateKeyPair().getPublic();
        byte[] keys = "{\"keys\":[{\"kty\":\"RSA\",\"kid\":\"one\",\"e\":\"AQAB\",\"n\":\"%s\"}]}"
                .formatted(Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(key.getModulus().toByteArray()))
                .getBytes(UTF_8);
        issuer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        issuer.createContext("/", exchange -> {
            exchange.sendResponseHeaders(published.get() ? 200 : 503, keys.length);
            exchange.getResponseBody().write(keys);
            exchange.close();
        });
        issuer.start();
    }

    @AfterEach
    void stopIssuer() {
        issuer.stop(0);
    }

    @Test
    void aNodeWaitsForTheKeysAndCanBeStoppedMeanwhile() {
        NodeSettings settings = NodeSettings.named("absent-issuer")
                .with("listeners", "PLAINTEXT://127.0.0.1:0,SASL_PLAINTEXT://127.0.0.1:0")
                .with("sasl.enabled.mechanisms", "OAUTHBEARER")
                .with(
                        "sasl.oauthbearer.jwks.endpoint.url",
                        "http://127.0.0.1:" + issuer.getAddress().getPort())
                .with("sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms", "500")
                .with("sasl.oauthbearer.expected.audience", "kafka")
                .with("sasl.oauthbearer.expected.issuer", "company");

        try (OttlaProcess node = OttlaProcess.launch(settings)) {
            awaitWaiting(node);
            assertThat(node.terminate()).as(node.log()).isZero();
            assertThat(node.said()).doesNotContain("Ottla is ready");

            node.relaunch();
            awaitWaiting(node);
            published.set(true);
            node.awaitReady();
            assertThat(node.health("ready")).isEqualTo(200);
            node.closeAndForget();
        }
    }

    private static void awaitWaiting(OttlaProcess node) {
        await().until(() -> node.log().contains("not ready yet") || !node.said().isEmpty() || !node.isAlive());
        assertThat(node.log()).containsPattern("not ready yet: .*sasl.oauthbearer.jwks.endpoint.url");
        assertThat(node.said()).doesNotContain("Ottla is ready");
    }
}
