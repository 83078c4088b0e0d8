package io.ottla.keys;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jose4j.jwt.JwtClaims;
import org.jspecify.annotations.Nullable;

/**
 * Decides for both ports whether a verified JWT is a credential, and whose.
 *
 * @param userClaim the claim with the user's name; empty for the port's own default
 * @param userPrefix goes before the name
 * @param groupsClaim the claim with the user's groups; empty if tokens give none
 * @param groupsOptional whether a token without that claim is of a user in no group
 * @param consoleClient the console's client id at the issuer
 */
public record TokenRules(
        Optional<String> userClaim,
        String userPrefix,
        Optional<String> groupsClaim,
        boolean groupsOptional,
        Optional<String> consoleClient) {
    /** The rules without any setting. */
    public static final TokenRules DEFAULT = of(Map.of());

    /**
     * The groups travel in a header between nodes, which may have 192 KiB after two rounds of Base64. None is left out, because any may
     * have a denial. 500 distinguished names of Active Directory need about 50,000.
     */
    static final int MAX_GROUPS_CHARS = 64_000;

    private static final Set<String> REFRESH_TYPES = Set.of("Refresh", "Offline");
    private static final String GROUPS_CLAIM = "ottla.token.groups.claim";

    /** The token is genuine, but logs nobody in. The message is for the log and quotes no claim but the user's name. */
    public static final class Refusal extends Exception {
        private static final long serialVersionUID = 1;

        private Refusal(String reason) {
            super(reason, null, false, false);
        }
    }

    /** The rules in a node's settings. No listener overrides them. */
    public static TokenRules of(Map<String, String> settings) {
        return new TokenRules(
                find(settings, "ottla.token.user.claim"),
                find(settings, "ottla.token.user.prefix").orElse(""),
                find(settings, GROUPS_CLAIM),
                find(settings, "ottla.token.groups.optional")
                        .map(Boolean::parseBoolean)
                        .orElse(false),
                find(settings, "ottla.http.oidc.client.id"));
    }

    private static Optional<String> find(Map<String, String> settings, String name) {
        return Optional.ofNullable(settings.get(name)).map(String::strip).filter(value -> !value.isEmpty());
    }

    /**
     * Who logs in with a token whose signature, issuer, audience and expiry have been checked.
     *
     * @param defaultClaim names the user unless {@link #userClaim} does
     * @param audiences those that the port expects; empty for any
     */
    public Identity identify(JwtClaims claims, String defaultClaim, Collection<String> audiences) throws Refusal {
        if (claims.getClaimValue("events") instanceof Map) {
            throw new Refusal("the token reports an event, such as a logout, and is no credential");
        }
        if (claims.getClaimValue("typ") instanceof String type && REFRESH_TYPES.contains(type)) {
            throw new Refusal("the token is a refresh token, and is no credential");
        }
        if (isIdToken(claims) && isOfAnotherClient(claims, audiences)) {
            throw new Refusal("the token is an ID token that was issued to another client (azp)");
        }
        String claim = userClaim.orElse(defaultClaim);
        Object value = userClaim.isPresent() ? valueOf(claims, claim) : claims.getClaimValue(claim);
        if (!(value instanceof String name) || name.isBlank()) {
            throw new Refusal("the token lacks the claim " + claim + ", or its value is blank or no text");
        }
        return Identity.ofUser(userPrefix + name, groups(claims, userPrefix + name));
    }

    /** The scopes in a claim, which is a list or a text with spaces. */
    public static Set<Object> scopes(JwtClaims claims, String claim) {
        Object value = claims.getClaimValue(claim);
        if (value instanceof Collection<?> list) {
            return new HashSet<>(list);
        }
        return value instanceof String text ? new HashSet<>(List.of(text.split(" "))) : Set.of();
    }

    /** Access tokens also have {@code azp}, and some have a nonce. Those are known by their type or their scopes. */
    private static boolean isIdToken(JwtClaims claims) {
        Object type = claims.getClaimValue("typ");
        return "ID".equals(type)
                || (!"Bearer".equals(type)
                        && Stream.of("scope", "scp").noneMatch(claims::hasClaim)
                        && Stream.of("nonce", "at_hash", "c_hash").anyMatch(claims::hasClaim));
    }

    private boolean isOfAnotherClient(JwtClaims claims, Collection<String> audiences) {
        Set<Object> own = new HashSet<>(audiences);
        consoleClient.ifPresent(own::add);
        return claims.hasClaim("azp") && !own.isEmpty() && !own.contains(claims.getClaimValue("azp"));
    }

    /** Entra ID leaves out a list of groups that is too long, and marks the token so. */
    private static boolean hasOverage(JwtClaims claims) {
        return claims.hasClaim("_claim_names") || claims.hasClaim("hasgroups");
    }

    /** A client can leave the claim out by asking for fewer scopes. So by default its absence proves nothing. */
    private Optional<Set<String>> groups(JwtClaims claims, String user) throws Refusal {
        if (groupsClaim.isEmpty()) {
            return Identity.NO_GROUPS;
        }
        Object value = valueOf(claims, groupsClaim.get());
        if (value == null) {
            return groupsOptional && !hasOverage(claims) ? Identity.NO_GROUPS : Optional.empty();
        }
        Set<String> names = new HashSet<>();
        for (Object group : value instanceof Collection<?> list ? list : List.of(value)) {
            if (!(group instanceof String name)) {
                throw new Refusal("the claim " + groupsClaim.get() + " (" + GROUPS_CLAIM + ") is no list of texts");
            }
            names.add(name);
        }
        names.remove("");
        Optional<Set<String>> groups = Optional.of(names);
        if (Identity.groupsText(groups).length() > MAX_GROUPS_CHARS) {
            throw new Refusal("the groups of " + user + " in the claim " + groupsClaim.get() + " (" + GROUPS_CLAIM
                    + ") have more than " + MAX_GROUPS_CHARS + " characters; let the issuer send fewer");
        }
        return groups;
    }

    /** The claim of this name, or else the value at this path of names with dots between them. */
    private static @Nullable Object valueOf(JwtClaims claims, String name) {
        if (claims.hasClaim(name)) {
            return claims.getClaimValue(name);
        }
        Object value = claims.getClaimsMap();
        for (String step : name.split("\\.", -1)) {
            value = value instanceof Map<?, ?> object ? object.get(step) : null;
        }
        return value;
    }
}
