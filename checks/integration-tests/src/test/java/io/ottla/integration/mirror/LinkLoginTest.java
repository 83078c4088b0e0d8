package io.ottla.integration.mirror;

import static io.ottla.integration.mirror.Side.LINKS;
import static io.ottla.integration.mirror.Side.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.ottla.integration.SmallClusters;
import io.ottla.testkit.OttlaCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.keys.EllipticCurves;
import org.jose4j.lang.JoseException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A link whose source wants an OAUTHBEARER token from an issuer. */
@Tag("nodes")
@Tag("part:mirror")
class LinkLoginTest {
    private static final String OAUTH = "org.apache.kafka.common.security.oauthbearer.";
    private static final String TOKEN_URL = "sasl.oauthbearer.token.endpoint.url";

    private static HttpServer issuer;
    private static PublicJsonWebKey key;
    private static Side east;
    private static Side west;

    @BeforeAll
    static void start() throws IOException, JoseException {
        key = EcJwkGenerator.generateJwk(EllipticCurves.P256);
        key.setKeyId("one");
        issuer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        issuer.createContext("/keys", exchange -> answer(exchange, 200, new JsonWebKeySet(key).toJson()));
        issuer.createContext("/token", LinkLoginTest::issue);
        issuer.start();
        OttlaCluster source = SmallClusters.builder()
                .set("listeners", "PLAINTEXT://127.0.0.1:0,SASL_PLAINTEXT://127.0.0.1:0")
                .set("sasl.enabled.mechanisms", "OAUTHBEARER")
                .set("sasl.oauthbearer.jwks.endpoint.url", url("/keys"))
                .set("sasl.oauthbearer.expected.audience", "east")
                .set("sasl.oauthbearer.expected.issuer", "test")
                .start();
        east = new Side(source, Map.of(), Optional.empty());
        west = new Side(
                SmallClusters.builder()
                        .set("ottla.sasl.oauthbearer.allowed.token.urls", url("/token"))
                        .start(),
                Map.of(),
                Optional.empty());
    }

    @AfterAll
    static void stop() {
        west.close();
        east.close();
        issuer.stop(0);
    }

    @Test
    void recordsAndOffsetsArrive() {
        east.create("orders", "a");
        east.commit("orders", 1);
        json(west.tryLink("orders", east, "", login(Map.of())));
        west.awaitRecords("orders", "0:a");
        west.awaitCommitted("orders", 1);
        assertThat(west.get(LINKS + "/orders/configs").toString()).doesNotContain("hunter2");
    }

    @Test
    void anotherUrlAForeignHandlerAndAWrongSecretAreRefusedWithTheirCauses() {
        assertThat(refusal(TOKEN_URL, url("/other"))).contains("ottla.sasl.oauthbearer.allowed.token.urls");
        assertThat(refusal(TOKEN_URL, url("/token#${"))).contains("ottla.sasl.oauthbearer.allowed.token.urls");
        assertThat(refusal("sasl.login.callback.handler.class", "com.example.Handler"))
                .contains("only Kafka's", "flow");
        assertThat(refusal("sasl.oauthbearer.client.credentials.client.secret", "mistyped"))
                .contains("cannot get a token")
                .doesNotContain("mistyped");
    }

    private static String refusal(String name, String value) {
        var response = west.tryLink("refused", east, "", login(Map.of(name, value)));
        assertThat(response.statusCode()).isGreaterThanOrEqualTo(400);
        return response.body();
    }

    private static Map<String, String> login(Map<String, String> changes) {
        Map<String, String> settings = new HashMap<>();
        settings.put("bootstrap.servers", east.cluster.listener("SASL_PLAINTEXT"));
        settings.put("security.protocol", "SASL_PLAINTEXT");
        settings.put("sasl.mechanism", "OAUTHBEARER");
        settings.put("sasl.jaas.config", OAUTH + "OAuthBearerLoginModule required;");
        settings.put("sasl.login.callback.handler.class", OAUTH + "OAuthBearerLoginCallbackHandler");
        settings.put(TOKEN_URL, url("/token"));
        settings.put("sasl.oauthbearer.client.credentials.client.id", "west");
        settings.put("sasl.oauthbearer.client.credentials.client.secret", "hunter2");
        settings.putAll(changes);
        return settings;
    }

    private static void issue(HttpExchange exchange) throws IOException {
        String expected = "Basic " + Base64.getEncoder().encodeToString("west:hunter2".getBytes(UTF_8));
        if (!expected.equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            answer(exchange, 401, "{\"error\":\"invalid_client\"}");
            return;
        }
        long now = Instant.now().getEpochSecond();
        JsonWebSignature token = new JsonWebSignature();
        token.setPayload("{\"sub\":\"west\",\"iss\":\"test\",\"aud\":\"east\",\"iat\":%s,\"exp\":%s}"
                .formatted(now, now + 3600));
        token.setKey(key.getPrivateKey());
        token.setKeyIdHeaderValue(key.getKeyId());
        token.setAlgorithmHeaderValue("ES256");
        try {
            answer(exchange, 200, "{\"access_token\":\"" + token.getCompactSerialization() + "\"}");
        } catch (JoseException e) {
            throw new IOException(e);
        }
    }

    private static void answer(HttpExchange exchange, int status, String body) throws IOException {
        byte[] bytes = body.getBytes(UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private static String url(String path) {
        return "http://127.0.0.1:" + issuer.getAddress().getPort() + path;
    }
}
