package io.ottla.actors.access;

import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.security.Acls;
import io.ottla.limits.AuditLog;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.internals.Topic;

/** The authorizer of a secured node. It checks what is reserved for nodes, then super users, then ACLs. */
final class ClusterAuthorizer implements Authorizer {
    private static final Set<Operation> TOPIC_CHANGES =
            Set.of(Operation.CREATE, Operation.DELETE, Operation.ALTER, Operation.ALTER_CONFIGS);

    private final AccessPolicy policy;
    private final Supplier<MetadataImage> metadata;
    private final RulingCache rulings = new RulingCache();

    ClusterAuthorizer(AccessPolicy policy, Supplier<MetadataImage> metadata) {
        this.policy = policy;
        this.metadata = metadata;
    }

    @Override
    public boolean allows(Caller caller, Operation operation, Resource resource) {
        return decide(caller, operation, resource).allowed();
    }

    @Override
    public boolean allowsAudited(Caller caller, Operation operation, Resource resource, String api) {
        Ruling ruling = decide(caller, operation, resource);
        AuditLog.decided(caller.principal(), ruling.allowed(), () -> ruling.line(caller, operation, resource, api));
        return ruling.allowed();
    }

    @Override
    public boolean allowsAny(Caller caller, Operation operation, Resource.Type type) {
        return new AclLookup(metadata.get().security().acls(), caller)
                .samples(type)
                .anyMatch(resource -> allows(caller, operation, resource));
    }

    @Override
    public Optional<Acls> acls() {
        return policy.aclsEnabled() ? Optional.of(metadata.get().security().acls()) : Optional.empty();
    }

    private Ruling decide(Caller caller, Operation operation, Resource resource) {
        if (caller.node()) {
            return Ruling.SUPER_USER;
        }
        if (operation == Operation.CLUSTER_ACTION && policy.nodesCertified()) {
            return Ruling.NODES_ONLY;
        }
        if (needsClusterAction(caller, operation, resource)
                && !allows(caller, Operation.CLUSTER_ACTION, Resource.CLUSTER)) {
            return Ruling.NODES_ONLY;
        }
        if (!policy.aclsEnabled()) {
            return Ruling.DEFAULT_ALLOW;
        }
        if (isSuperUser(caller)) {
            return Ruling.SUPER_USER;
        }
        MetadataImage image = metadata.get();
        if (image.sequenceNr() == 0) {
            return Ruling.NOT_LOADED;
        }
        return rulings.decide(image.security().acls(), withGroups(caller), operation, resource)
                .orElse(policy.allowByDefault() ? Ruling.DEFAULT_ALLOW : Ruling.DEFAULT_DENY);
    }

    /** A delegation token does not record the groups of its owner, and must be no way around their denials. */
    private Caller withGroups(Caller caller) {
        return caller.principal().tokenAuthenticated()
                        && policy.groupedUsers()
                                .filter(caller.principal().getName()::startsWith)
                                .isPresent()
                ? caller.inUnknownGroups()
                : caller;
    }

    private boolean isSuperUser(Caller caller) {
        return policy.superUsers().contains(caller.principal().toString());
    }

    private boolean needsClusterAction(Caller caller, Operation operation, Resource resource) {
        if (operation == Operation.WRITE) {
            return resource.ownedByNodes()
                    || (resource.type() == Resource.Type.TOPIC && Topic.isInternal(resource.name()));
        }
        return resource.ownedByNodes() && TOPIC_CHANGES.contains(operation) && !isSuperUser(caller);
    }
}
