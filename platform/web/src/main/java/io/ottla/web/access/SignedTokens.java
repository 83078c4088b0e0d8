package io.ottla.web.access;

import io.ottla.keys.Identity;
import io.ottla.keys.IssuerKeys;
import io.ottla.keys.TokenRules;
import io.ottla.web.health.Health;
import io.ottla.web.health.HealthCheck;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.NumericDate;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumer;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;

/**
 * Verifies JWTs against known public keys. A token must be unexpired, name its user and have an asymmetric
 * signature. Unsigned tokens and tokens signed with a shared secret are rejected. Thread-safe.
 */
final class SignedTokens implements HealthCheck {

    private static final int CLOCK_SKEW_SECONDS = 30;
    /** These keys no longer have a withdrawn one after this time. */
    private static final long REFRESH_MS = Duration.ofMinutes(5).toMillis();

    private static final String[] ALGORITHMS = {
        AlgorithmIdentifiers.RSA_USING_SHA256,
        AlgorithmIdentifiers.RSA_USING_SHA384,
        AlgorithmIdentifiers.RSA_USING_SHA512,
        AlgorithmIdentifiers.RSA_PSS_USING_SHA256,
        AlgorithmIdentifiers.RSA_PSS_USING_SHA384,
        AlgorithmIdentifiers.RSA_PSS_USING_SHA512,
        AlgorithmIdentifiers.ECDSA_USING_P256_CURVE_AND_SHA256,
        AlgorithmIdentifiers.ECDSA_USING_P384_CURVE_AND_SHA384,
        AlgorithmIdentifiers.ECDSA_USING_P521_CURVE_AND_SHA512,
        AlgorithmIdentifiers.EDDSA,
    };

    private final JwtSettings settings;
    private final IssuerKeys keys;
    private final JwtConsumer verifier;
    private final LongSupplier nanoTime;

    private SignedTokens(JwtSettings settings, IssuerKeys keys, LongSupplier nanoTime) {
        this.settings = settings;
        this.keys = keys;
        this.verifier = verifier(settings, settings.audience(), keys);
        this.nanoTime = nanoTime;
    }

    /**
     * Tokens by these settings. Keys in a file are read at once, others by the first {@link #refresh}.
     *
     * @throws IllegalArgumentException that says what is wrong with the settings or the file
     */
    static SignedTokens of(JwtSettings settings, LongSupplier nanoTime) {
        try {
            // A failed read is repeated at the next refresh.
            return new SignedTokens(
                    settings,
                    new IssuerKeys("ottla.http.bearer.jwks.url", settings.keys(), REFRESH_MS, previousMs -> 0),
                    nanoTime);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read keys from " + settings.keys() + ": " + e, e);
        }
    }

    /** Reads the keys again when it is time; what cannot be read leaves everything as it was. Blocks. */
    void refresh() {
        keys.refresh(TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong()), settings.tls());
    }

    JwtSettings settings() {
        return settings;
    }

    boolean hasKeys() {
        return keys.size() > 0;
    }

    @Override
    public String name() {
        return "token-keys";
    }

    @Override
    public Health check() {
        return keys.missing().map(Health::notReady).orElseGet(Health::ready);
    }

    /** The name of the user of a token that counts. */
    Optional<String> subject(String token) {
        return verify(token).user().map(Identity::name);
    }

    /** The user of a token, or why it does not count. */
    LoginResult verify(String token) {
        return verify(verifier, token, claims -> {
            if (Stream.of("scope", "scp")
                    .noneMatch(claim -> TokenRules.scopes(claims, claim).containsAll(settings.scopes()))) {
                return LoginResult.refused("it lacks one of the scopes " + settings.scopes());
            }
            try {
                return LoginResult.of(settings.rules()
                        .identify(claims, "sub", settings.audience().stream().toList()));
            } catch (TokenRules.Refusal e) {
                return LoginResult.refused(String.valueOf(e.getMessage()));
            }
        });
    }

    /** The user of a sign-in's ID token, or why the token does not count (OpenID Connect Core, 3.1.3.7). */
    LoginResult verifyIdentity(String token, String clientId, String nonce) {
        return verify(verifier(settings, Optional.of(clientId), keys), token, claims -> {
            if (!nonce.equals(claims.getClaimValue("nonce"))) {
                return LoginResult.refused("its nonce is not that of this sign-in");
            }
            if (claims.hasClaim("azp") && !clientId.equals(claims.getClaimValue("azp"))) {
                return LoginResult.refused("it was issued to another client");
            }
            return claims.getClaimValue("sub") instanceof String subject
                    ? LoginResult.of(subject)
                    : LoginResult.refused("it has no subject");
        });
    }

    private LoginResult verify(JwtConsumer consumer, String token, Function<JwtClaims, LoginResult> decide) {
        try {
            return decide.apply(consumer.processToClaims(token));
        } catch (InvalidJwtException e) {
            return LoginResult.refused(keys.refusal(e));
        }
    }

    /** Whether a token that was verified earlier is a JWT with an expiry in the future. */
    static boolean isUnexpired(String token) {
        return secondsLeft(token) > 0;
    }

    /** How long such a token stays valid; not positive if it has expired. */
    static long secondsLeft(String token) {
        try {
            NumericDate expiry = new JwtConsumerBuilder()
                    .setSkipAllValidators()
                    .setDisableRequireSignature()
                    .setSkipSignatureVerification()
                    .build()
                    .processToClaims(token)
                    .getExpirationTime();
            return expiry == null ? 0 : expiry.getValue() - NumericDate.now().getValue();
        } catch (InvalidJwtException | MalformedClaimException e) {
            return 0;
        }
    }

    private static JwtConsumer verifier(JwtSettings settings, Optional<String> audience, IssuerKeys keys) {
        JwtConsumerBuilder builder = new JwtConsumerBuilder()
                .setRequireExpirationTime()
                .setAllowedClockSkewInSeconds(CLOCK_SKEW_SECONDS)
                .setJwsAlgorithmConstraints(ConstraintType.PERMIT, ALGORITHMS)
                .setVerificationKeyResolver(keys);
        settings.issuer().ifPresent(builder::setExpectedIssuer);
        audience.ifPresentOrElse(builder::setExpectedAudience, builder::setSkipDefaultAudienceValidation);
        return builder.build();
    }
}
