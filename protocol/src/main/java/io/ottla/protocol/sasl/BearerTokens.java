package io.ottla.protocol.sasl;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.keys.Identity;
import io.ottla.keys.IssuerKeys;
import io.ottla.keys.TokenRules;
import io.ottla.limits.retry.Backoff;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocketFactory;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.consumer.ErrorCodes;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;

/** Verifies signed JWTs by the {@code sasl.oauthbearer.*} settings. Thread-safe. */
public final class BearerTokens {
    private static final String SETTING = "sasl.oauthbearer.";

    private final BrokerSettings settings;
    private final IssuerKeys keys;
    private final Optional<String> issuer;
    private final List<String> audiences;
    private final TokenRules names;

    BearerTokens(BrokerSettings settings) {
        this.settings = settings;
        this.names = TokenRules.of(settings.given());
        this.keys = issuerKeys(settings);
        this.issuer = settings.findString(SETTING + "expected.issuer").filter(name -> !name.isEmpty());
        this.audiences = settings.getList(SETTING + "expected.audience");
        requireExpected("issuer", issuer.isPresent());
        requireExpected("audience", !audiences.isEmpty());
    }

    private static IssuerKeys issuerKeys(BrokerSettings settings) {
        String endpoint = SETTING + "jwks.endpoint.";
        String url = settings.findString(endpoint + "url")
                .orElseThrow(() -> new IllegalArgumentException(
                        "OAUTHBEARER accepts only signed tokens; set " + endpoint + "url"));
        Backoff backoff = new Backoff(
                settings.getLong(endpoint + "retry.backoff.ms"), settings.getLong(endpoint + "retry.backoff.max.ms"));
        try {
            return new IssuerKeys(
                    endpoint + "url",
                    URI.create(url.replace(" ", "%20")),
                    settings.getLong(endpoint + "refresh.ms"),
                    previousMs -> Math.max(1, backoff.nextMs(previousMs)));
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    endpoint + "url must be the https:, http: or file: address of a readable JSON Web Key Set", e);
        }
    }

    private void requireExpected(String claim, boolean given) {
        if (!given && !settings.getBoolean(SETTING + "allow.unverified." + claim)) {
            throw new IllegalArgumentException(
                    "set " + SETTING + "expected." + claim + ", or " + SETTING + "allow.unverified." + claim + "=true");
        }
    }

    /** Reads the issuer's keys if that is due, over the sockets of {@link IssuerTls}. Blocks. */
    public void refresh(long nowMs, Supplier<Optional<SSLSocketFactory>> tls) {
        keys.refresh(nowMs, tls);
    }

    /** Why no token can be verified yet, if so. */
    public Optional<String> missingKeys() {
        return keys.missing();
    }

    /** Whether the issuer's keys have been read. */
    public boolean hasKeys() {
        return keys.size() > 0;
    }

    /** Returns the login that a token grants. Does no I/O. */
    public Login verify(String token) throws LoginFailure {
        int skewSeconds = settings.getInt(SETTING + "clock.skew.seconds");
        JwtConsumerBuilder rules = new JwtConsumerBuilder()
                .setVerificationKeyResolver(keys)
                .setAllowedClockSkewInSeconds(skewSeconds)
                .setRequireIssuedAt()
                .setRequireExpirationTime();
        issuer.ifPresent(rules::setExpectedIssuer);
        if (audiences.isEmpty()) {
            rules.setSkipDefaultAudienceValidation();
        } else {
            rules.setExpectedAudience(audiences.toArray(new String[0]));
        }
        try {
            JwtClaims claims = rules.build().processToClaims(token);
            checkScopes(claims);
            Identity user = names.identify(claims, settings.getString(SETTING + "sub.claim.name"), audiences);
            // Kafka trims the name that its own setting selects.
            String name =
                    names.userClaim().isPresent() ? user.name() : user.name().strip();
            long expiresAtMs =
                    TimeUnit.SECONDS.toMillis(claims.getExpirationTime().getValue());
            boolean withinSkew = expiresAtMs <= System.currentTimeMillis();
            return Login.ofUser(name, expiresAtMs + (withinSkew ? skewSeconds * 1000L : 0))
                    .inGroups(user.groups());
        } catch (TokenRules.Refusal e) {
            throw new LoginFailure(String.valueOf(e.getMessage()));
        } catch (InvalidJwtException e) {
            throw new LoginFailure(reason(e));
        } catch (MalformedClaimException e) {
            throw new LoginFailure("a claim of the token has the wrong type");
        }
    }

    private void checkScopes(JwtClaims claims) throws LoginFailure {
        Set<Object> scopes = TokenRules.scopes(claims, settings.getString(SETTING + "scope.claim.name"));
        List<String> required = settings.getList("ottla.sasl.oauthbearer.required.scopes");
        if (!scopes.containsAll(required)) {
            throw new LoginFailure("the token lacks one of the scopes " + required);
        }
    }

    private String reason(InvalidJwtException e) {
        if (e.hasErrorCode(ErrorCodes.AUDIENCE_INVALID) && !e.hasExpired()) {
            return "the token's audience is not one of " + audiences;
        }
        return e.hasErrorCode(ErrorCodes.ISSUER_INVALID) && !e.hasExpired()
                ? "the token's issuer is not " + issuer.orElse("")
                : keys.refusal(e);
    }
}
