package io.ottla.actors.metadata.security;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Applies {@link SecurityEvent}s to a {@link SecurityImage}, and lists the events that rebuild one from a snapshot. */
public final class SecurityReplay {
    private SecurityReplay() {}

    /** The image after one event. */
    public static SecurityImage replay(SecurityImage image, SecurityEvent event) {
        var acls = image.acls();
        var users = image.users();
        var tokens = image.tokens();
        var quotas = image.quotas();
        var firstUser = image.firstUser();
        switch (event) {
            case SecurityEvent.AclCreated created -> acls = acls.plus(created.acl());
            case SecurityEvent.AclDeleted deleted -> acls = acls.minus(deleted.acl());
            case SecurityEvent.CredentialChanged changed ->
                users = NestedMaps.set(users, changed.user(), changed.mechanism(), changed.keys());
            case SecurityEvent.TokenChanged changed -> tokens = NestedMaps.set(tokens, changed.id(), changed.token());
            case SecurityEvent.QuotaChanged changed ->
                quotas = NestedMaps.set(quotas, changed.entity(), changed.key(), changed.value());
            case SecurityEvent.FirstUserNamed named -> firstUser = Optional.of(named.name());
            case SecurityEvent.TokenRenewed renewed -> {
                Optional<Token> before = Optional.ofNullable(tokens.get(renewed.id()));
                tokens =
                        NestedMaps.set(tokens, renewed.id(), before.map(token -> token.withExpiry(renewed.expiryMs())));
            }
            default -> throw new IllegalStateException("no replay rule for " + event);
        }
        return new SecurityImage(acls, users, tokens, quotas, firstUser);
    }

    /** The image that these events build from an empty one. */
    public static SecurityImage restore(List<SecurityEvent> events) {
        SecurityImage image = SecurityImage.EMPTY;
        for (SecurityEvent event : events) {
            image = replay(image, event);
        }
        return image;
    }

    /** The events from which {@link #restore} builds this image. */
    public static List<SecurityEvent> snapshot(SecurityImage image) {
        List<SecurityEvent> events = new ArrayList<>();
        image.acls().stream().forEach(acl -> events.add(new SecurityEvent.AclCreated(acl)));
        image.users()
                .forEach((user, credentials) -> credentials.forEach((mechanism, keys) ->
                        events.add(new SecurityEvent.CredentialChanged(user, mechanism, Optional.of(keys)))));
        image.tokens().forEach((id, token) -> events.add(new SecurityEvent.TokenChanged(id, Optional.of(token))));
        image.quotas()
                .forEach((entity, values) -> values.forEach(
                        (key, value) -> events.add(new SecurityEvent.QuotaChanged(entity, key, Optional.of(value)))));
        image.firstUser().ifPresent(name -> events.add(new SecurityEvent.FirstUserNamed(name)));
        return events;
    }
}
