package io.ottla.actors.controller.state;

import io.ottla.actors.controller.Controller;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.security.FirstUser;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.actors.metadata.security.SecurityImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/** Decides changes of users, delegation tokens, client quotas and ACLs. A change without effect writes nothing. */
final class SecurityDecisions {
    /** Every authenticated user may create tokens, so their number is bounded. */
    static final int MAX_TOKENS = 10_000;

    /** One user must not use up the tokens of all. */
    static final int MAX_TOKENS_PER_OWNER = 1_000;

    /** For this long a client that renews an expired token is told that it has expired, not that it is unknown. */
    static final long KEEP_EXPIRED_TOKEN_MS = 600_000;

    private final UserDecisions users;

    SecurityDecisions(UserDecisions users) {
        this.users = users;
    }

    /** Accepts all of these events or none. */
    Decision<Controller.SecurityResult> alter(MetadataImage image, List<SecurityEvent> change) {
        try {
            return new Decision<>(events(image, change), new Controller.SecurityResult(Errors.NONE, ""));
        } catch (CommandRejectedException rejected) {
            return new Decision<>(List.of(), new Controller.SecurityResult(rejected.error(), rejected.words()));
        }
    }

    /** Adds a node's first user to the events of its registration, or refuses the registration. */
    EventsAndReply register(MetadataImage image, Controller.RegisterBroker broker, EventsAndReply registration) {

        if (broker.firstUser().isEmpty() || registration.events().isEmpty()) {
            return registration;
        }
        try {
            List<MetadataEvent> events = new ArrayList<>(registration.events());
            MetadataImage registered = MetadataReplay.replay(image, events);
            events.addAll(events(
                    registered, firstUser(image.security(), broker.firstUser().get())));
            return new EventsAndReply(events, registration.reply());
        } catch (CommandRejectedException rejected) {
            // A node retries every error except DUPLICATE_BROKER_REGISTRATION, which it shows to its operator.
            Errors error = rejected.error() == Errors.NOT_CONTROLLER
                    ? Errors.NOT_CONTROLLER
                    : Errors.DUPLICATE_BROKER_REGISTRATION;
            return new EventsAndReply(List.of(), sequenceNr -> broker.refuse(error, rejected.words()));
        }
    }

    /** Removes the tokens that expired more than {@link #KEEP_EXPIRED_TOKEN_MS} ago. */
    static List<MetadataEvent> removeExpiredTokens(SecurityImage security, long nowMs) {
        return security.tokens().values().stream()
                .filter(token -> token.expiredAt(nowMs - KEEP_EXPIRED_TOKEN_MS))
                .<MetadataEvent>map(token ->
                        new MetadataEvent.SecurityChanged(new SecurityEvent.TokenChanged(token.id(), Optional.empty())))
                .toList();
    }

    /**
     * The events that create the user of {@code --first-user}. A restart with the same flag neither resets the password nor brings a
     * deleted user back.
     */
    private static List<SecurityEvent> firstUser(SecurityImage security, FirstUser user) {
        if (security.firstUser().isEmpty() && security.users().isEmpty()) {
            List<SecurityEvent> events = new ArrayList<>();
            events.add(new SecurityEvent.FirstUserNamed(user.name()));
            events.addAll(user.events());
            return events;
        }
        if (security.firstUser()
                .map(user.name()::equals)
                .orElse(security.users().containsKey(user.name()))) {
            return List.of();
        }
        String existing = security.firstUser()
                .map(name -> "the first user '" + name + "'")
                .orElse("other users");
        throw new CommandRejectedException(
                Errors.DUPLICATE_RESOURCE,
                "--first-user names '" + user.name() + "', but the cluster already has " + existing
                        + ": start this node without --first-user, and add users with 'ottla user add'");
    }

    private List<MetadataEvent> events(MetadataImage image, List<SecurityEvent> change) {
        List<MetadataEvent> events = new ArrayList<>();
        for (SecurityEvent event : change) {
            check(image.security(), event);
            if (hasEffect(image.security(), event)) {
                events.add(new MetadataEvent.SecurityChanged(event));
            }
        }
        users.consequences(image, change).forEach(event -> events.add(new MetadataEvent.SecurityChanged(event)));
        return events;
    }

    private static void check(SecurityImage security, SecurityEvent event) {
        if (event instanceof SecurityEvent.CredentialChanged changed
                && changed.keys().isEmpty()
                && security.credential(changed.user(), changed.mechanism()).isEmpty()) {
            throw new CommandRejectedException(
                    Errors.RESOURCE_NOT_FOUND, "Attempt to delete a user credential that does not exist");
        }
        if (event instanceof SecurityEvent.TokenRenewed renewed
                && !security.tokens().containsKey(renewed.id())) {
            throw new CommandRejectedException(Errors.DELEGATION_TOKEN_NOT_FOUND, "The token has been removed.");
        }
        if (event instanceof SecurityEvent.TokenChanged issued && issued.token().isPresent()) {
            requireRoomForToken(security, issued.token().get().owner());
        }
    }

    private static void requireRoomForToken(SecurityImage security, String owner) {
        long owned = security.tokens().values().stream()
                .filter(token -> token.owner().equals(owner))
                .count();
        if (owned >= MAX_TOKENS_PER_OWNER) {
            throw new CommandRejectedException(
                    Errors.POLICY_VIOLATION, owner + " has " + owned + " tokens: expire some first.");
        }
        if (security.tokens().size() >= MAX_TOKENS) {
            throw new CommandRejectedException(
                    Errors.POLICY_VIOLATION, "The cluster has " + MAX_TOKENS + " tokens: expire some first.");
        }
    }

    private static boolean hasEffect(SecurityImage security, SecurityEvent event) {
        return switch (event) {
            case SecurityEvent.AclCreated created -> !security.acls().contains(created.acl());
            case SecurityEvent.AclDeleted deleted -> security.acls().contains(deleted.acl());
            case SecurityEvent.QuotaChanged changed ->
                !changed.value()
                        .equals(Optional.ofNullable(
                                security.quota(changed.entity()).get(changed.key())));
            default -> true;
        };
    }
}
