package io.ottla.keys;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.keys.EllipticCurves;
import org.jose4j.lang.JoseException;
import org.jose4j.lang.UnresolvableKeyException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class IssuerKeysTest {
    private final AtomicInteger requests = new AtomicInteger();
    private volatile String published = "not yet";
    private HttpServer issuer;
    private IssuerKeys keys;

    @BeforeEach
    void startAnIssuer() throws IOException {
        issuer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        issuer.createContext("/", exchange -> {
            requests.incrementAndGet();
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(published.getBytes(UTF_8));
            exchange.close();
        });
        issuer.start();
        URI address = URI.create("http://127.0.0.1:" + issuer.getAddress().getPort());
        keys = new IssuerKeys("the test's keys", address, 300_000, previousMs -> previousMs + 100);
    }

    @AfterEach
    void stop() {
        issuer.stop(0);
    }

    @Test
    void backsOffWhileTheIssuerPublishesOnlyASharedSecret() {
        published = "{\"keys\": [{\"kty\": \"oct\", \"k\": \"c2VjcmV0\"}]}";
        LongStream.of(0, 99, 100, 299, 300).forEach(keys::refresh);
        assertThat(requests).hasValue(3);
        assertThat(keys.size()).isZero();
    }

    @Test
    void anUnknownKeyBringsTheRefreshForwardButNotAtOnce() throws JoseException {
        publish("old");
        keys.refresh(0);
        JsonWebSignature token = publish("new");
        keys.refresh(4_000);
        assertThatThrownBy(() -> keys.resolveKey(token, List.of())).isInstanceOf(UnresolvableKeyException.class);
        keys.refresh(4_999);
        assertThat(requests).hasValue(1);
        keys.refresh(5_000);
        assertThat(keys.resolveKey(token, List.of())).isNotNull();
        keys.refresh(304_999);
        assertThat(requests).hasValue(2);
    }

    private JsonWebSignature publish(String id) throws JoseException {
        PublicJsonWebKey key = EcJwkGenerator.generateJwk(EllipticCurves.P256);
        key.setKeyId(id);
        published = new JsonWebKeySet(key).toJson();
        JsonWebSignature token = new JsonWebSignature();
        token.setAlgorithmHeaderValue("ES256");
        token.setKeyIdHeaderValue(id);
        return token;
    }
}
