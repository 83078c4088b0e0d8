package io.ottla.protocol.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.actors.config.BrokerSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.keys.EllipticCurves;
import org.jose4j.lang.JoseException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BearerTokensTest {
    @TempDir
    Path folder;

    private final JwtClaims claims = new JwtClaims();
    private PublicJsonWebKey key;
    private BearerTokens tokens;

    @BeforeEach
    void trustAnIssuer() throws Exception {
        newKey("first");
        tokens = trusting(publish().toUri().toString());
        Map.of("sub", "alice", "iss", "issuer", "aud", "kafka", "scope", "read write")
                .forEach(claims::setClaim);
        claims.setIssuedAtToNow();
        claims.setExpirationTimeMinutesInTheFuture(60);
    }

    @Test
    void endsTheSessionWithTheTokenOrTheLimit() throws Exception {
        Login login = tokens.verify(signed());
        long expiryMs = claims.getExpirationTime().getValueInMillis();

        assertThat(login.principal()).hasToString("User:alice");
        assertThat(login.sessionLifetimeMs(0, expiryMs - 500)).isEqualTo(500);
        assertThat(login.sessionLifetimeMs(200, expiryMs - 500)).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({"iss, x, issuer", "aud, x, audience", "scope, read, scopes", "sub, '', claim sub"})
    void refusesWrongClaims(String claim, String value, String reason) {
        claims.setClaim(claim, value);
        assertThatThrownBy(() -> tokens.verify(signed())).hasMessageContaining(reason);
    }

    @Test
    void refusesExpiredTokens() {
        claims.setExpirationTimeMinutesInTheFuture(-5);
        assertThatThrownBy(() -> tokens.verify(signed())).hasMessage("the token has expired");
    }

    @Test
    void refusesUnsignedTokensAndOtherKeys() throws Exception {
        String header = Base64.getUrlEncoder().withoutPadding().encodeToString("{\"alg\":\"none\"}".getBytes(UTF_8));
        String unsigned = header + "." + signed().split("\\.")[1] + ".";
        assertThatThrownBy(() -> tokens.verify(unsigned)).isInstanceOf(LoginFailure.class);

        newKey("first");
        assertThatThrownBy(() -> tokens.verify(signed())).hasMessageContaining("signature");
    }

    @Test
    void followsNewKeysAndKeepsThemWhileTheSourceFails() throws Exception {
        newKey("second");
        assertThatThrownBy(() -> tokens.verify(signed())).hasMessageContaining("not among");

        Path file = publish();
        tokens.refresh(1, Optional::empty);
        Files.delete(file);
        tokens.refresh(2, Optional::empty);

        assertThat(tokens.verify(signed()).principal()).hasToString("User:alice");
    }

    @Test
    void refusesLoginsWithoutWaitingForASilentIssuer() throws Exception {
        try (ServerSocket issuer = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            issuer.setSoTimeout(60_000);
            tokens = trusting("http://127.0.0.1:" + issuer.getLocalPort() + "/keys");
            String token = signed();
            CompletableFuture<Void> refresh = CompletableFuture.runAsync(() -> tokens.refresh(1, Optional::empty));
            try (Socket request = issuer.accept()) {
                assertThatThrownBy(() -> tokens.verify(token)).isInstanceOf(LoginFailure.class);

                String response = "HTTP/1.0 200 OK\r\n\r\n" + new JsonWebKeySet(key).toJson();
                request.getOutputStream().write(response.getBytes(UTF_8));
                request.shutdownOutput();
                refresh.join();
            }
            assertThat(tokens.verify(token).principal()).hasToString("User:alice");
        }
    }

    private static BearerTokens trusting(String url) {
        return new BearerTokens(BrokerSettings.of(Map.of(
                "sasl.oauthbearer.jwks.endpoint.url", url,
                "sasl.oauthbearer.expected.issuer", "issuer",
                "sasl.oauthbearer.expected.audience", "other,kafka",
                "ottla.sasl.oauthbearer.required.scopes", "write")));
    }

    private void newKey(String id) throws JoseException {
        key = EcJwkGenerator.generateJwk(EllipticCurves.P256);
        key.setKeyId(id);
    }

    private Path publish() throws IOException {
        return Files.writeString(folder.resolve("keys.json"), new JsonWebKeySet(key).toJson());
    }

    private String signed() throws JoseException {
        JsonWebSignature token = new JsonWebSignature();
        token.setAlgorithmHeaderValue("ES256");
        token.setKeyIdHeaderValue(key.getKeyId());
        token.setKey(key.getPrivateKey());
        token.setPayload(claims.toJson());
        return token.getCompactSerialization();
    }
}
