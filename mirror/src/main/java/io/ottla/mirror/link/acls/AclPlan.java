package io.ottla.mirror.link.acls;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.mirror.link.admin.LinkSettings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;

/**
 * The changes of ACLs in one round.
 *
 * @param forget the notes that are no longer needed
 * @param obstacle why the plan does not reach the wanted ACLs
 */
record AclPlan(List<AclBinding> create, List<AclBinding> delete, List<String> forget, Optional<String> obstacle) {
    /** {@code created} has the keys of the ACLs that the link created. It deletes no others. */
    static AclPlan of(Set<AclBinding> wanted, Set<AclBinding> present, Set<String> created) {
        Set<String> keys = wanted.stream().map(AclPlan::key).collect(Collectors.toSet());
        return new AclPlan(
                wanted.stream().filter(acl -> !present.contains(acl)).toList(),
                present.stream()
                        .filter(acl -> !wanted.contains(acl) && created.contains(key(acl)))
                        .toList(),
                created.stream().filter(key -> !keys.contains(key)).toList(),
                Optional.empty());
    }

    /** Leaves out the changes that would affect these topics, whose clients now depend on this cluster. */
    AclPlan sparing(Set<String> topics) {
        return new AclPlan(outside(create, topics), outside(delete, topics), forget, obstacle);
    }

    private static List<AclBinding> outside(List<AclBinding> acls, Set<String> topics) {
        return acls.stream()
                .filter(acl -> !LinkSettings.covers(acl.pattern(), topics))
                .toList();
    }

    /** Only the grants that end. */
    AclPlan onlyRevocations(String reason) {
        List<AclBinding> grants = delete.stream()
                .filter(acl -> acl.entry().permissionType() == AclPermissionType.ALLOW)
                .toList();
        return new AclPlan(List.of(), grants, grants.stream().map(AclPlan::key).toList(), Optional.of(reason));
    }

    /** A stored fingerprint. Notes can be read by whoever may describe the link. */
    static String key(AclBinding acl) {
        String fields = String.join(
                "\n",
                acl.pattern().resourceType().name(),
                acl.pattern().patternType().name(),
                acl.pattern().name(),
                acl.entry().principal(),
                acl.entry().host(),
                acl.entry().operation().name(),
                acl.entry().permissionType().name());
        return UUID.nameUUIDFromBytes(fields.getBytes(UTF_8)).toString();
    }
}
