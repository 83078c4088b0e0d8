package io.ottla.web.access;

import io.ottla.keys.Identity;
import java.util.Optional;

/**
 * The outcome of checking a password or a token.
 *
 * @param user who has logged in; empty if the credentials were refused
 * @param reason why they were refused. It is for the log, has no secret and is never sent to the caller
 */
public record LoginResult(Optional<Identity> user, String reason) {
    /** The credentials are this user's. */
    public static LoginResult of(String user) {
        return of(Identity.ofUser(user));
    }

    /** The credentials belong to this user, who may have groups. */
    public static LoginResult of(Identity user) {
        return new LoginResult(Optional.of(user), "");
    }

    /** The credentials are nobody's. */
    public static LoginResult refused(String reason) {
        return new LoginResult(Optional.empty(), reason);
    }
}
