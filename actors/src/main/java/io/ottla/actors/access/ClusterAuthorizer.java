package io.ottla.actors.access;

import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.security.Acls;
import io.ottla.limits.conventions.LetterTopic;
import io.ottla.limits.conventions.ScheduledTopic;
import io.ottla.limits.logging.AuditLog;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.internals.Topic;

/**
 * The authorizer of a secured node. It checks what is reserved for nodes, then super users, then ACLs.
 * The right to read a {@link LetterTopic} comes from those on its group and its topic.
 */
final class ClusterAuthorizer implements Authorizer {
    private static final Set<Operation> TOPIC_CHANGES =
            Set.of(Operation.CREATE, Operation.DELETE, Operation.ALTER, Operation.ALTER_CONFIGS);

    private static final Resource SCHEDULED = Resource.topic(ScheduledTopic.NAME);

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
        if (resource.equals(SCHEDULED)) {
            return ofScheduled(image, caller, operation);
        }
        return resource.holdsLetters()
                ? ofLetters(image, caller, operation, resource)
                : byAcls(image, caller, operation, resource);
    }

    /** Each record needs the right to write its own topic, which the leader checks. Only administrators see the records of all writers. */
    private Ruling ofScheduled(MetadataImage image, Caller caller, Operation operation) {
        Ruling own = byAcls(image, caller, operation, SCHEDULED);
        if (operation == Operation.WRITE) {
            return own.isDenial() ? own : Ruling.BY_TARGETS;
        }
        return own.allowed() ? byAcls(image, caller, Operation.ALTER, Resource.CLUSTER) : own;
    }

    private Ruling ofLetters(MetadataImage image, Caller caller, Operation operation, Resource letters) {
        Ruling own = byAcls(image, caller, operation, letters);
        if (own.isDenial()) {
            return own;
        }
        return switch (operation) {
            case READ -> toRead(image, caller, letters);
            case DESCRIBE -> {
                // A consumer of a pattern fails on a topic that it sees and cannot read. An administrator sees it.
                boolean watches = own.allowed()
                        && (!byAcls(image, caller, Operation.READ, letters).allowed()
                                || byAcls(image, caller, Operation.ALTER, Resource.CLUSTER)
                                        .allowed());
                yield watches ? own : toRead(image, caller, letters);
            }
            // The creator chooses the retention, and a writer could forge letters. Restores and flows need both.
            case CREATE, WRITE -> own.allowed() ? byAcls(image, caller, Operation.ALTER, Resource.CLUSTER) : own;
            default -> own;
        };
    }

    /** A queue may read letters, and have letters of its own. They lead back to a topic of jobs, since each name has a hash of the one before. */
    private Ruling toRead(MetadataImage image, Caller caller, Resource letters) {
        Resource topic = letters;
        while (topic.holdsLetters()) {
            Optional<LetterTopic> origin =
                    LetterTopic.of(topic.name(), image.config(ConfigResource.topic(topic.name())));
            if (origin.isEmpty()
                    || byAcls(image, caller, Operation.READ, topic).isDenial()
                    || !byAcls(
                                    image,
                                    caller,
                                    Operation.READ,
                                    Resource.group(origin.get().group()))
                            .allowed()) {
                return Ruling.ofLetters(false);
            }
            topic = Resource.topic(origin.get().topic());
        }
        return Ruling.ofLetters(byAcls(image, caller, Operation.READ, topic).allowed());
    }

    private Ruling byAcls(MetadataImage image, Caller caller, Operation operation, Resource resource) {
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
            return (resource.ownedByNodes() && !resource.equals(SCHEDULED))
                    || (resource.type() == Resource.Type.TOPIC && Topic.isInternal(resource.name()));
        }
        return resource.ownedByNodes() && TOPIC_CHANGES.contains(operation) && !isSuperUser(caller);
    }
}
