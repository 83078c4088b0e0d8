package io.ottla.actors.metadata.security;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/**
 * Decides who administers users. The administrators are the super users, and without ACLs also the first user.
 *
 * @param superUsers principals such as {@code User:admin}
 * @param hasSasl whether a listener asks for a login
 * @param mechanisms those whose credentials let a user log in
 * @param endsTokens whether a user's delegation tokens end with the user
 */
public record UserRules(
        boolean aclsEnabled,
        Set<String> superUsers,
        boolean hasSasl,
        Set<ScramMechanism> mechanisms,
        boolean endsTokens) {
    /** The rules of a node without settings. */
    public static final UserRules DEFAULT =
            new UserRules(false, Set.of(), false, Set.of(ScramMechanism.values()), true);

    /** How the refusals begin that no ACL can lift. */
    public static final String WITHOUT_ACLS = "Without ACLs";

    private static final String USER = KafkaPrincipal.USER_TYPE + ":";

    /** The names of the administrators who can log in with a password. */
    public List<String> withPassword(SecurityImage security) {
        return named(security)
                .filter(name -> mechanisms.stream()
                        .anyMatch(mechanism ->
                                security.credential(name, mechanism).isPresent()))
                .distinct()
                .sorted()
                .toList();
    }

    /** Why a caller with ALTER on the cluster may not change this user, if so. With ACLs that right is enough. */
    public Optional<String> whyNotChange(SecurityImage security, KafkaPrincipal caller, String user) {
        if (aclsEnabled || !restricts(security, caller)) {
            return Optional.empty();
        }
        if (caller.tokenAuthenticated()) {
            // Without ACLs everybody can create a token for any owner.
            return Optional.of(WITHOUT_ACLS + ", a login with a delegation token cannot change users.");
        }
        boolean own = caller.toString().equals(USER + user) && security.users().containsKey(user);
        return own || named(security).anyMatch(name -> caller.toString().equals(USER + name))
                ? Optional.empty()
                : Optional.of(WITHOUT_ACLS + ", only the first user and super.users may change other users:"
                        + " log in as one of them, or add " + caller + " to super.users.");
    }

    /** A cluster that is still being secured gets its users from callers without a login. */
    private boolean restricts(SecurityImage security, KafkaPrincipal caller) {
        boolean canLogIn = !withPassword(security).isEmpty();
        return caller.equals(KafkaPrincipal.ANONYMOUS) ? hasSasl && canLogIn : canLogIn || !superUsers.isEmpty();
    }

    private Stream<String> named(SecurityImage security) {
        return Stream.concat(
                superUsers.stream().filter(one -> one.startsWith(USER)).map(one -> one.substring(USER.length())),
                security
                        .firstUser()
                        .filter(name -> !aclsEnabled && security.users().containsKey(name))
                        .stream());
    }
}
