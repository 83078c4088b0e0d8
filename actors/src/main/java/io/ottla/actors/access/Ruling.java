package io.ottla.actors.access;

import io.ottla.actors.metadata.security.Acl;
import io.ottla.limits.logging.AuditLog;
import java.util.Optional;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.utils.internals.SecurityUtils;

/**
 * An authorization decision with its reason.
 *
 * @param rule the name of the rule in the audit log
 * @param acl the ACL that decided, if one did
 */
record Ruling(boolean allowed, String rule, Optional<Acl> acl) {
    static final Ruling SUPER_USER = new Ruling(true, "SuperUser", Optional.empty());
    static final Ruling DEFAULT_ALLOW = new Ruling(true, "DefaultAllow", Optional.empty());
    static final Ruling DEFAULT_DENY = new Ruling(false, "DefaultDeny", Optional.empty());
    static final Ruling NODES_ONLY = new Ruling(false, "NodesOnly", Optional.empty());
    static final Ruling BY_TARGETS = new Ruling(true, "TopicOfEachScheduledRecord", Optional.empty());
    static final Ruling NOT_LOADED = new Ruling(false, "AclsNotLoaded", Optional.empty());

    static Ruling by(Acl acl) {
        return new Ruling(acl.permission() == AclPermissionType.ALLOW, "MatchingAcl", Optional.of(acl));
    }

    /** The decision on a topic of dead letters, by the rights on their group and their topic. */
    static Ruling ofLetters(boolean allowed) {
        return new Ruling(allowed, "GroupAndTopicOfDeadLetters", Optional.empty());
    }

    /** Whether an ACL forbids it, as opposed to none allowing it. */
    boolean isDenial() {
        return !allowed && acl.isPresent();
    }

    /** The line for the audit log, in Kafka's format. */
    String line(Caller caller, Operation operation, Resource resource, String api) {
        return "Principal = " + caller.principal() + " is " + (allowed ? "Allowed" : "Denied")
                + " operation = " + operation + " from host = "
                + caller.address().getHostAddress()
                + " on resource = " + SecurityUtils.resourceTypeName(resource.type().aclType)
                + ":LITERAL:" + resource.type().aclPrefix
                + resource.name().substring(0, Math.min(resource.name().length(), AuditLog.MAX_NAME_CHARS))
                + " for request = " + api + " with resourceRefCount = 1 based on rule " + rule
                + acl.map(decisive -> "(acl=" + decisive.binding() + ")").orElse("");
    }
}
