package io.ottla.web.access;

import io.ottla.keys.TokenRules;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocketFactory;

/**
 * The settings for verifying signed tokens (JWT, RFC 7519).
 *
 * @param keys where the issuer's public keys are, as a JSON Web Key Set: {@code file:}, {@code https:} or {@code http:}
 * @param issuer the {@code iss} that a token must have, if any
 * @param audience one of a token's {@code aud}, if any is asked for
 * @param scopes those that a token must have
 * @param unverified which of {@code issuer} and {@code audience} the operator has chosen to leave out
 * @param tls gives the sockets for an https: address; empty for the JVM's authorities
 * @param rules which tokens are credentials, and whose
 */
public record JwtSettings(
        URI keys,
        Optional<String> issuer,
        Optional<String> audience,
        List<String> scopes,
        Set<String> unverified,
        Supplier<Optional<SSLSocketFactory>> tls,
        TokenRules rules) {
    /** Settings with the JVM's authorities. */
    public JwtSettings(URI keys, Optional<String> issuer, Optional<String> audience) {
        this(keys, issuer, audience, List.of(), Set.of(), Optional::empty, TokenRules.DEFAULT);
    }

    /**
     * Refuses settings by which tokens that were issued for others would log in.
     *
     * @throws IllegalArgumentException that says what to set
     */
    public void requireVerified() {
        List<String> advice = new ArrayList<>();
        for (String claim : List.of("issuer", "audience")) {
            boolean verified = (claim.equals("issuer") ? issuer : audience).isPresent();
            if (!verified && !unverified.contains(claim)) {
                advice.add("signed tokens of any " + claim + " would log in: set ottla.http.bearer.jwt." + claim
                        + ", or ottla.http.bearer.allow.unverified." + claim + "=true");
            }
        }
        if (!advice.isEmpty()) {
            throw new IllegalArgumentException(String.join("; ", advice));
        }
    }
}
