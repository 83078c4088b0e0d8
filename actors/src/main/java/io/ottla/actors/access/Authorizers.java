package io.ottla.actors.access;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.MetadataCache;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Builds a node's authorizer from its settings. */
public final class Authorizers {
    private Authorizers() {}

    /** The authorizer that enforces the ACLs in this metadata, if the settings switch them on. */
    public static Authorizer of(BrokerSettings settings, MetadataCache metadata) {
        boolean certificates = settings.findString("ottla.cluster.certificates").isPresent();
        boolean acls = enforcesAcls(settings);
        if (!acls && !certificates) {
            return Authorizer.ALLOW_ALL;
        }
        Set<String> superUsers = Arrays.stream(
                        settings.findString("super.users").orElse("").split(";"))
                .map(String::strip)
                .collect(Collectors.toSet());
        boolean allowByDefault = settings.getBoolean("allow.everyone.if.no.acl.found");
        return new ServiceGuard(
                new ClusterAuthorizer(
                        new AccessPolicy(acls, superUsers, allowByDefault, certificates, groupedUsers(settings)),
                        metadata::image),
                settings.given().getOrDefault("ottla.connect.group.id", ""),
                !settings.given().getOrDefault("ottla.connect.config", "").isBlank());
    }

    /** Whether the settings switch ACLs on. */
    public static boolean enforcesAcls(BrokerSettings settings) {
        return !settings.findString("authorizer.class.name").orElse("").isBlank();
    }

    /** Whether tokens give their users groups. */
    public static boolean hasGroups(BrokerSettings settings) {
        return !settings.given().getOrDefault("ottla.token.groups.claim", "").isBlank();
    }

    private static Optional<String> groupedUsers(BrokerSettings settings) {
        return hasGroups(settings)
                ? Optional.of(settings.given()
                        .getOrDefault("ottla.token.user.prefix", "")
                        .strip())
                : Optional.empty();
    }
}
