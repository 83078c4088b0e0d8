package io.ottla.protocol.sasl;

import io.ottla.keys.Identity;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * A successful authentication.
 *
 * @param principal who has logged in
 * @param expiresAtMs when the credential expires, since the epoch; {@link #NEVER} if it does not
 * @param tokenId the delegation token that was used, if any
 * @param groups as in an {@link Identity}
 */
public record Login(
        KafkaPrincipal principal, long expiresAtMs, Optional<String> tokenId, Optional<Set<String>> groups) {
    public Login {
        groups = groups.map(SharedGroups::of);
    }

    /** The expiry of a password or an unlimited session. */
    public static final long NEVER = Long.MAX_VALUE;

    /** A login in no group. */
    public Login(KafkaPrincipal principal, long expiresAtMs, Optional<String> tokenId) {
        this(principal, expiresAtMs, tokenId, Identity.NO_GROUPS);
    }

    /** A copy of this login in these groups. */
    public Login inGroups(Optional<Set<String>> names) {
        return new Login(principal, expiresAtMs, tokenId, names);
    }

    /** A login that does not expire. */
    public static Login of(KafkaPrincipal principal) {
        return new Login(principal, NEVER, Optional.empty());
    }

    static Login ofUser(String name, long expiresAtMs) {
        return new Login(new KafkaPrincipal(KafkaPrincipal.USER_TYPE, name), expiresAtMs, Optional.empty());
    }

    /** The time until the client must authenticate again (KIP-368); 0 for unlimited. */
    public long sessionLifetimeMs(long maxReauthMs, long nowMs) {
        long credentialMs = expiresAtMs == NEVER ? NEVER : Math.max(1, expiresAtMs - nowMs);
        long lifetimeMs = maxReauthMs > 0 ? Math.min(maxReauthMs, credentialMs) : credentialMs;
        // Java clients convert the lifetime to nanoseconds, which must not overflow.
        return lifetimeMs == NEVER ? 0 : Math.min(lifetimeMs, TimeUnit.DAYS.toMillis(36_500));
    }
}
