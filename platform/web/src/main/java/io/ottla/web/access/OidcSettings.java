package io.ottla.web.access;

import java.util.List;
import java.util.Optional;

/**
 * The console as a client of the issuer of signed tokens (OpenID Connect).
 *
 * @param secret empty for a public client
 * @param scopes what the console asks for; {@code openid} is always added
 */
public record OidcSettings(String clientId, Optional<String> secret, List<String> scopes) {
    /**
     * Refuses settings that could never sign anybody in.
     *
     * @throws IllegalArgumentException that names what is missing
     */
    public static String requireIssuer(Optional<JwtSettings> signed) {
        return signed.flatMap(JwtSettings::issuer)
                .filter(issuer -> issuer.matches("https?://[^\\s?#]+"))
                .orElseThrow(
                        () -> new IllegalArgumentException(
                                "ottla.http.oidc.client.id needs ottla.http.bearer.jwks.url, and the issuer's URL in ottla.http.bearer.jwt.issuer"));
    }

    @Override
    public String toString() {
        return "OidcSettings[" + clientId + "]";
    }
}
