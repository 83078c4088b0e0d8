package io.ottla.web.access;

import akka.http.javadsl.model.AttributeKey;
import akka.http.javadsl.model.HttpRequest;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.web.endpoint.HttpError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The node's half of the console's sign-in by authorization code with PKCE. The browser keeps the state, the nonce and the verifier,
 * so any node can finish what another began. The node talks to the issuer, so the page needs no connection to another site. The
 * result is a token that the port accepts anyway. Its methods block, and throw {@link HttpError}. Thread-safe.
 */
public final class OidcSignIn {
    private static final AttributeKey<OidcSignIn> KEY = AttributeKey.create("ottla-oidc", OidcSignIn.class);

    private final OidcSettings client;
    private final SignedTokens tokens;
    private final OidcIssuer issuer;

    /** What the browser needs to send its user to the issuer. */
    public record Start(String authorizationEndpoint, String clientId, String scope) {}

    /** A bearer token for the port, the seconds for which it is valid, and the means to renew it if the issuer gives one. */
    public record Login(
            String token, long expiresIn, @Nullable String refreshToken) {}

    OidcSignIn(OidcSettings client, SignedTokens tokens) {
        this.client = client;
        this.tokens = tokens;
        this.issuer = new OidcIssuer(
                OidcSettings.requireIssuer(Optional.of(tokens.settings())),
                client,
                tokens.settings().tls());
    }

    /** The port's sign-in; empty if none is set up. */
    public static Optional<OidcSignIn> of(HttpRequest request) {
        return request.getAttribute(KEY);
    }

    HttpRequest attachTo(HttpRequest request) {
        return request.addAttribute(KEY, this);
    }

    /** From the issuer's discovery document. */
    public Start start() {
        String scope = Stream.concat(Stream.of("openid"), client.scopes().stream())
                .distinct()
                .collect(Collectors.joining(" "));
        return new Start(issuer.discovery().authorization().toString(), client.clientId(), scope);
    }

    /** Redeems a code. The ID token must be signed by the issuer, be for this client and carry the nonce. */
    public Login redeem(String code, String verifier, String redirectUri, String nonce) {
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
        return login(response, null);
    }

    /** Gets a new token before the old one expires. */
    public Login renew(String refreshToken) {
        return login(issuer.tokens(Map.of("grant_type", "refresh_token", "refresh_token", refreshToken)), refreshToken);
    }

    /** Some issuers' access tokens are opaque, or meant for another audience. Then the ID token serves, if the port accepts it. */
    private Login login(JsonNode response, @Nullable String oldRefreshToken) {
        List<String> reasons = new ArrayList<>();
        for (String kind : List.of("access_token", "id_token")) {
            String token = response.path(kind).asText();
            LoginResult verdict = withFreshKeys(() -> tokens.verify(token));
            if (verdict.user().isPresent()) {
                JsonNode refresh = response.path("refresh_token");
                return new Login(
                        token,
                        SignedTokens.secondsLeft(token),
                        refresh.isTextual() ? refresh.asText() : oldRefreshToken);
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
