package io.ottla.web.access;

import akka.http.javadsl.model.AttributeKey;
import akka.http.javadsl.model.HttpRequest;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.peer.NodeKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The node's half of the console's sign-in by authorization code with PKCE. The browser keeps the state, the nonce and the verifier,
 * so any node can finish what another began. The node talks to the issuer, so the page needs no connection to another site. The
 * result is a token that the port accepts anyway. Its methods block, and throw {@link HttpError}. Thread-safe.
 *
 * <p>The node adds the client's secret to its calls. So it seals each refresh token, and passes on only those that a node of the cluster has sealed.
 */
public final class OidcSignIn {
    private static final AttributeKey<OidcSignIn> KEY = AttributeKey.create("ottla-oidc", OidcSignIn.class);

    private final OidcSettings client;
    private final SignedTokens tokens;
    private final OidcIssuer issuer;
    private final LoginLimit limit;
    private final String address;

    /** What the browser needs to send its user to the issuer. */
    public record Start(String authorizationEndpoint, String clientId, String scope) {}

    /** A bearer token for the port, the seconds for which it is valid, and the means to renew it if the issuer gives one. */
    public record Login(
            String token, long expiresIn, @Nullable String refreshToken) {}

    OidcSignIn(OidcSettings client, SignedTokens tokens) {
        this(
                client,
                tokens,
                new OidcIssuer(
                        OidcSettings.requireIssuer(Optional.of(tokens.settings())),
                        client,
                        tokens.settings().tls()),
                LoginLimit.NONE,
                "");
    }

    private OidcSignIn(OidcSettings client, SignedTokens tokens, OidcIssuer issuer, LoginLimit limit, String address) {
        this.client = client;
        this.tokens = tokens;
        this.issuer = issuer;
        this.limit = limit;
        this.address = address;
    }

    /** The port's sign-in; empty if none is set up. */
    public static Optional<OidcSignIn> of(HttpRequest request) {
        return request.getAttribute(KEY);
    }

    /** Gives a request the sign-in of its caller, whose failures pass this limit. */
    HttpRequest attachTo(HttpRequest request, LoginLimit failures) {
        return request.addAttribute(KEY, new OidcSignIn(client, tokens, issuer, failures, Logins.address(request)));
    }

    /** From the issuer's discovery document. */
    public Start start() {
        String scope = Stream.concat(Stream.of("openid"), client.scopes().stream())
                .distinct()
                .collect(Collectors.joining(" "));
        return new Start(issuer.discovery().authorization().toString(), client.clientId(), scope);
    }

    /** Redeems a code. The ID token must be signed by the issuer, be for this client and carry the nonce. */
    public Login redeem(NodeKey key, String code, String verifier, String redirectUri, String nonce) {
        return limited(address, () -> login(key, redeemed(code, verifier, redirectUri, nonce), null));
    }

    private JsonNode redeemed(String code, String verifier, String redirectUri, String nonce) {
        JsonNode response = issuer.tokens(Map.of(
                "grant_type",
                "authorization_code",
                "code",
                code,
                "code_verifier",
                verifier,
                "redirect_uri",
                redirectUri));
        LoginResult identity = withFreshKeys(
                () -> tokens.verifyIdentity(response.path("id_token").asText(), client.clientId(), nonce));
        if (identity.user().isEmpty()) {
            throw HttpError.of(400, "The issuer's ID token is refused: " + identity.reason());
        }
        return response;
    }

    /** Gets a new token before the old one expires. */
    public Login renew(NodeKey key, String sealed) {
        return withRefreshToken(
                key,
                sealed,
                token -> login(
                        key, issuer.tokens(Map.of("grant_type", "refresh_token", "refresh_token", token)), token));
    }

    /** Revokes a refresh token, if the issuer can. Its bearer tokens stay valid until they expire. */
    public void signOut(NodeKey key, String sealed) {
        withRefreshToken(key, sealed, token -> {
            issuer.revoke(token);
            return true;
        });
    }

    /** A sealed token has places of its own, so a stranger behind the same proxy cannot stop its renewal. */
    private <T> T withRefreshToken(NodeKey key, String sealed, Function<String, T> call) {
        Optional<String> token = key.verifiedName(sealed, sealContext());
        return limited(
                token.map(own -> "token " + own).orElse(address),
                () -> call.apply(token.orElseThrow(() ->
                        HttpError.of(400, "The refresh token was not given out by this cluster; sign in again"))));
    }

    private String sealContext() {
        return "refresh token " + tokens.settings().issuer().orElse("") + " " + client.clientId();
    }

    /** Status 400 stands for wrong credentials. */
    private <T> T limited(String holder, Supplier<T> call) {
        LoginLimit.Place place;
        try {
            place = limit.reserve(address, holder);
        } catch (RejectedExecutionException e) {
            throw HttpError.of(429, String.valueOf(e.getMessage()));
        }
        Runnable end = place::release;
        try {
            return call.get();
        } catch (HttpError e) {
            if (e.status() == 400) {
                end = () -> place.fail(e.reason());
            }
            throw e;
        } finally {
            end.run();
        }
    }

    /** Some issuers' access tokens are opaque, or meant for another audience. Then the ID token serves, if the port accepts it. */
    private Login login(NodeKey key, JsonNode response, @Nullable String oldRefreshToken) {
        List<String> reasons = new ArrayList<>();
        for (String kind : List.of("access_token", "id_token")) {
            String token = response.path(kind).asText();
            LoginResult verdict = withFreshKeys(() -> tokens.verify(token));
            if (verdict.user().isPresent()) {
                JsonNode refresh = response.path("refresh_token");
                String next = refresh.isTextual() ? refresh.asText() : oldRefreshToken;
                return new Login(
                        token,
                        SignedTokens.secondsLeft(token),
                        next == null ? null : key.signedName(next, sealContext()));
            }
            reasons.add(kind + ": " + verdict.reason());
        }
        throw HttpError.of(400, "The node accepts none of the issuer's tokens (" + String.join("; ", reasons) + ")");
    }

    /** A token that was just issued may be the first with a new key. */
    private LoginResult withFreshKeys(Supplier<LoginResult> check) {
        LoginResult first = check.get();
        if (first.user().isPresent()) {
            return first;
        }
        tokens.refresh();
        return check.get();
    }
}
