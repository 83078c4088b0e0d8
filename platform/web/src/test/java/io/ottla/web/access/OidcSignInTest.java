package io.ottla.web.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.http.javadsl.model.HttpRequest;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.ottla.keys.Identity;
import io.ottla.web.Gate;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.peer.NodeKey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.keys.EllipticCurves;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The life of a refresh token, at an issuer that knows the code "right" and the refresh token "r1". */
class OidcSignInTest {
    private final NodeKey key = NodeKey.random();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final TwoFailures limit = new TwoFailures();
    private HttpServer server;
    private String url;
    private String token;
    private OidcSignIn signIn;
    private volatile String revocation = ",'revocation_endpoint':'URL/revoke'";
    private volatile boolean revoked;

    private static final class TwoFailures implements LoginLimit, LoginLimit.Place {
        final List<String> failures = new ArrayList<>();

        @Override
        public CompletionStage<Optional<Identity>> check(Attempt attempt) {
            return NONE.check(attempt);
        }

        @Override
        public Place reserve(String address, String holder) {
            if (failures.size() >= 2 && holder.equals(address)) {
                throw new RejectedExecutionException("too many");
            }
            return this;
        }

        @Override
        public void release() {}

        @Override
        public void fail(String reason) {
            failures.add(reason);
        }
    }

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        url = "http://127.0.0.1:" + server.getAddress().getPort();
        server.createContext("/", this::answer);
        server.start();
        PublicJsonWebKey signing = EcJwkGenerator.generateJwk(EllipticCurves.P256);
        JsonWebSignature jwt = new JsonWebSignature();
        jwt.setPayload(json("{'iss':'URL','aud':'console','sub':'alice','nonce':'n','exp':9999999999}"));
        jwt.setKey(signing.getPrivateKey());
        jwt.setAlgorithmHeaderValue("ES256");
        token = jwt.getCompactSerialization();
        Path keys = Files.writeString(folder.resolve("keys"), new JsonWebKeySet(signing).toJson());
        SignedTokens tokens = SignedTokens.of(
                new JwtSettings(keys.toUri(), Optional.of(url), Optional.of("console")), System::nanoTime);
        OidcSignIn port = new OidcSignIn(new OidcSettings("console", Optional.of("s"), List.of()), tokens);
        signIn = OidcSignIn.of(port.attachTo(HttpRequest.create(), limit)).orElseThrow();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void aRefreshTokenEndsWithTheSignOut() {
        String sealed = signIn.renew(key, redeem("right").refreshToken()).refreshToken();

        signIn.signOut(key, sealed);

        assertThat(calls).last().isEqualTo("token=r1&token_type_hint=refresh_token");
        assertStatus(400, () -> signIn.renew(key, sealed));
        assertThat(limit.failures).containsExactly("The issuer refuses the sign-in: invalid_grant");
        assertThat(Gate.isPublic(HttpRequest.POST("/console/sign-out").withEntity("{}")))
                .isTrue();
    }

    @Test
    void onlyTheClustersOwnRefreshTokensReachTheIssuer() {
        String ofAnotherCluster =
                signIn.redeem(NodeKey.random(), "right", "v", url, "n").refreshToken();
        calls.clear();

        assertStatus(400, () -> signIn.renew(key, "r1"));
        assertStatus(400, () -> signIn.signOut(key, ofAnotherCluster));

        assertThat(calls).isEmpty();
        assertThat(limit.failures).hasSize(2);
    }

    @Test
    void anAddressThatFailsReachesTheIssuerNoMoreButItsTabsRenew() {
        String sealed = redeem("right").refreshToken();
        assertStatus(400, () -> redeem("wrong"));
        assertStatus(400, () -> redeem("wrong"));

        assertStatus(429, () -> redeem("wrong"));

        assertThat(calls).hasSize(3);
        assertThat(signIn.renew(key, sealed).token()).isEqualTo(token);
    }

    @Test
    void signsOutAtAnIssuerThatCannotRevoke() {
        revocation = "";
        signIn.signOut(key, redeem("right").refreshToken());
        assertThat(calls).hasSize(1);
        assertThat(limit.failures).isEmpty();
    }

    private OidcSignIn.Login redeem(String code) {
        return signIn.redeem(key, code, "v", url, "n");
    }

    private static void assertStatus(int status, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        HttpError.class, error -> assertThat(error.status()).isEqualTo(status));
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            String body = "{'error':'invalid_grant'}";
            if (form.isEmpty()) {
                body = "{'issuer':'URL','authorization_endpoint':'URL/a','token_endpoint':'URL/token'" + revocation
                        + "}";
            } else {
                calls.add(form);
            }
            if (exchange.getRequestURI().getPath().equals("/revoke")) {
                revoked = true;
                body = "";
            } else if (form.contains("code=right") || (form.endsWith("refresh_token=r1") && !revoked)) {
                body = "{'id_token':'" + token + "','refresh_token':'r1'}";
            }
            exchange.sendResponseHeaders(body.contains("invalid_grant") ? 400 : 200, 0);
            exchange.getResponseBody().write(json(body).getBytes(UTF_8));
        }
    }

    private String json(String text) {
        return text.replace("URL", url).replace('\'', '"');
    }
}
