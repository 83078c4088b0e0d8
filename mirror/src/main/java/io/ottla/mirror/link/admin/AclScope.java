package io.ottla.mirror.link.admin;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** How far the copies of a link's ACLs reach. An ACL that reaches further is narrowed to the names that the link copies. */
public enum AclScope {
    MIRRORS,
    PREFIXES,
    ALL;

    private static final Set<ResourceType> NARROWED =
            Set.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID);

    /** Whether an ACL with this pattern is not copied as it is. The registry is mirrored whole, and so are its ACLs. */
    public boolean narrows(ResourcePattern pattern) {
        return NARROWED.contains(pattern.resourceType())
                && !LinkSettings.isSubject(pattern)
                && (pattern.patternType() == PatternType.PREFIXED
                        ? this == MIRRORS
                        : this != ALL && pattern.name().equals(ResourcePattern.WILDCARD_RESOURCE));
    }

    /**
     * The copies of the source's ACLs. A narrowed DENY also applies to the patterns of the other copies, so it still overrides them.
     *
     * @param names the link's topics and groups
     */
    public Set<AclBinding> copies(Set<AclBinding> originals, Set<ResourcePattern> names) {
        Set<AclBinding> copies = new HashSet<>(originals);
        copies.removeIf(acl -> narrows(acl.pattern()));
        Set<ResourcePattern> targets = new HashSet<>(names);
        copies.forEach(acl -> targets.add(acl.pattern()));
        for (AclBinding acl : originals) {
            if (narrows(acl.pattern())) {
                targets.stream()
                        .filter(target -> contains(acl.pattern(), target))
                        .filter(target -> target.patternType() == PatternType.LITERAL
                                || acl.entry().permissionType() == AclPermissionType.DENY)
                        .forEach(target -> copies.add(new AclBinding(target, acl.entry())));
            }
        }
        return copies;
    }

    /** The grants on transactional ids that cannot be narrowed, because producers choose their ids when they start. */
    public List<String> leftOut(Set<AclBinding> originals) {
        return originals.stream()
                .filter(acl -> acl.pattern().resourceType() == ResourceType.TRANSACTIONAL_ID
                        && acl.entry().permissionType() == AclPermissionType.ALLOW
                        && narrows(acl.pattern()))
                .map(acl -> acl.entry().principal() + " on " + acl.pattern().name()
                        + (acl.pattern().patternType() == PatternType.PREFIXED ? "*" : ""))
                .distinct()
                .sorted()
                .toList();
    }

    /** Whether the pattern has a wildcard or a prefix, and includes the other. */
    public static boolean includes(ResourcePattern wide, ResourcePattern narrow) {
        return MIRRORS.narrows(wide) && contains(wide, narrow);
    }

    private static boolean contains(ResourcePattern wide, ResourcePattern target) {
        return wide.resourceType() == target.resourceType()
                && !LinkSettings.isSubject(target)
                && (wide.patternType() != PatternType.PREFIXED || target.name().startsWith(wide.name()));
    }
}
