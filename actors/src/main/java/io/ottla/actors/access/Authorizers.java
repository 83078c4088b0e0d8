package io.ottla.actors.access;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.metadata.security.UserRules;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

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
        boolean allowByDefault = settings.getBoolean("allow.everyone.if.no.acl.found");
        return new ServiceGuard(
                new ClusterAuthorizer(
                        new AccessPolicy(
                                acls, superUsers(settings), allowByDefault, certificates, groupedUsers(settings)),
                        metadata::image),
                settings.given().getOrDefault("ottla.connect.group.id", ""),
                !settings.given().getOrDefault("ottla.connect.config", "").isBlank());
    }

    /** Who administers users by these settings. */
    public static UserRules userRules(BrokerSettings settings) {
        List<String> offered = settings.listeners().stream()
                .filter(listener -> listener.protocol().name().startsWith("SASL"))
                .flatMap(listener -> settings.forListener(listener.name()).getList("sasl.enabled.mechanisms").stream())
                .map(name -> name.toUpperCase(Locale.ROOT))
                .toList();
        Set<ScramMechanism> scram = Arrays.stream(ScramMechanism.values())
                .filter(mechanism -> offered.contains(mechanism.mechanismName()))
                .collect(Collectors.toSet());
        // PLAIN and the HTTP port take the credentials of any mechanism.
        boolean any = scram.isEmpty() || offered.contains("PLAIN");
        return new UserRules(
                enforcesAcls(settings),
                superUsers(settings),
                !offered.isEmpty(),
                any ? Set.of(ScramMechanism.values()) : scram,
                settings.getBoolean("ottla.sasl.disconnect.removed.users"));
    }

    private static Set<String> superUsers(BrokerSettings settings) {
        return Arrays.stream(settings.findString("super.users").orElse("").split(";"))
                .map(String::strip)
                .filter(principal -> !principal.isEmpty())
                .collect(Collectors.toSet());
    }

    /** Whether the settings switch ACLs on. */
    public static boolean enforcesAcls(BrokerSettings settings) {
        return !settings.findString("authorizer.class.name").orElse("").isBlank();
    }

    /** Whether tokens give their users groups. */
    private static boolean hasGroups(BrokerSettings settings) {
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
