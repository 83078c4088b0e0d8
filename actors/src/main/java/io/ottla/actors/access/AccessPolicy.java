package io.ottla.actors.access;

import java.util.Optional;
import java.util.Set;

/**
 * The settings of a {@link ClusterAuthorizer}.
 *
 * @param aclsEnabled whether ACLs are enforced
 * @param superUsers principals that no ACL restricts, such as {@code User:admin}
 * @param allowByDefault whether a resource that no ACL covers is open to everybody
 * @param nodesCertified whether every node proves its identity, so that nobody else may act as one
 * @param groupedUsers how the names of the users begin who can be in groups; empty if tokens give no groups
 */
record AccessPolicy(
        boolean aclsEnabled,
        Set<String> superUsers,
        boolean allowByDefault,
        boolean nodesCertified,
        Optional<String> groupedUsers) {}
