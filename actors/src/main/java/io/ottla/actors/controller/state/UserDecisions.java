package io.ottla.actors.controller.state;

import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.security.ScramKeys;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.actors.metadata.security.SecurityEvent.CredentialChanged;
import io.ottla.actors.metadata.security.SecurityImage;
import io.ottla.actors.metadata.security.SecurityReplay;
import io.ottla.actors.metadata.security.UserRules;
import io.ottla.limits.level.Capability;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/** Decides whether credentials may change, and what ends with them. */
record UserDecisions(UserRules rules) {
    /**
     * The events that follow from the credentials in this change.
     *
     * @throws CommandRejectedException if the change is not allowed
     */
    List<SecurityEvent> consequences(MetadataImage image, List<SecurityEvent> change) {
        List<CredentialChanged> credentials = change.stream()
                .filter(CredentialChanged.class::isInstance)
                .map(CredentialChanged.class::cast)
                .toList();
        if (credentials.isEmpty()) {
            return List.of();
        }
        SecurityImage after = image.security();
        for (CredentialChanged changed : credentials) {
            changed.keys()
                    .filter(keys -> keys.old().isPresent())
                    .ifPresent(keys -> requireMayKeep(image, changed, keys));
            after = SecurityReplay.replay(after, changed);
        }
        requireAdministrator(image.security(), after);
        List<SecurityEvent> events = new ArrayList<>();
        for (String user :
                credentials.stream().map(CredentialChanged::user).distinct().toList()) {
            events.addAll(
                    after.users().containsKey(user)
                            ? endOldPassword(after, user, credentials)
                            : endTokens(after, user));
        }
        return events;
    }

    private static void requireMayKeep(MetadataImage image, CredentialChanged changed, ScramKeys keys) {
        if (!image.allows(Capability.OLD_PASSWORDS)) {
            throw new CommandRejectedException(Errors.UNSUPPORTED_VERSION, ClusterLevel.TOO_LOW_FOR_OLD_PASSWORDS);
        }
        if (image.security()
                .credential(changed.user(), changed.mechanism())
                .filter(keys::sharesSalt)
                .isEmpty()) {
            throw new CommandRejectedException(
                    Errors.UNACCEPTABLE_CREDENTIAL, "The password was changed meanwhile; try again.");
        }
    }

    private void requireAdministrator(SecurityImage before, SecurityImage after) {
        List<String> administrators = rules.withPassword(before);
        if (!administrators.isEmpty() && rules.withPassword(after).isEmpty()) {
            throw new CommandRejectedException(
                    Errors.POLICY_VIOLATION,
                    "'" + administrators.get(0) + "' is the last administrator with a password:"
                            + " first add another user, and name it in super.users.");
        }
    }

    /** Kafka's tools change one mechanism at a time. The old password must not stay valid under the other. */
    private static List<SecurityEvent> endOldPassword(
            SecurityImage after, String user, List<CredentialChanged> change) {
        return Stream.of(ScramMechanism.values())
                .filter(mechanism ->
                        change.stream().noneMatch(one -> one.user().equals(user) && one.mechanism() == mechanism))
                .<SecurityEvent>flatMap(mechanism -> after.credential(user, mechanism).stream()
                        .filter(keys -> keys.old().isPresent())
                        .map(keys -> new CredentialChanged(user, mechanism, Optional.of(keys.withoutOld()))))
                .toList();
    }

    private List<SecurityEvent> endTokens(SecurityImage after, String user) {
        return after.tokens().values().stream()
                .filter(token -> rules.endsTokens() && token.owner().equals("User:" + user))
                .<SecurityEvent>map(token -> new SecurityEvent.TokenChanged(token.id(), Optional.empty()))
                .toList();
    }
}
