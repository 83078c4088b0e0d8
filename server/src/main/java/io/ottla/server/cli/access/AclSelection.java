package io.ottla.server.cli.access;

import io.ottla.admin.access.AclRules;
import io.ottla.server.cli.command.UsageError;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that describe ACLs: those to add, or a filter in which an omitted option matches everything. */
final class AclSelection {
    @Option(
            names = "--user",
            paramLabel = "NAME",
            description = "A user, Group:NAME for a group in tokens, or '*' for all. May be repeated.")
    private List<String> users = List.of();

    @Option(names = "--host", paramLabel = "IP", description = "The client's address or CIDR range (default: any).")
    private @Nullable String host;

    @Option(names = "--deny", description = "ACLs that deny. They take precedence over those that allow.")
    private boolean deny;

    @Mixin
    private AclResources resources;

    @Mixin
    private AclOperations operations;

    /** One ACL for each user, resource and operation. */
    List<AclBinding> bindings() {
        if (users.isEmpty() || resources.patterns().isEmpty()) {
            throw new UsageError("name a user and a resource, such as: --user alice --topic orders --consumer");
        }
        principals().forEach(AclRules::requireEffective);
        List<AclBinding> bindings = new ArrayList<>();
        for (ResourcePattern pattern : resources.patterns()) {
            requireEffective(pattern);
            bindings.addAll(AclRules.bindings(
                    principals(), pattern, operations.on(pattern.resourceType()), address(), permission()));
        }
        return bindings;
    }

    /** The ACLs to list. */
    Predicate<AclBinding> filter() {
        List<ResourcePattern> patterns = resources.patterns();
        List<String> principals = principals();
        String address = address();
        return acl -> (patterns.isEmpty() || patterns.contains(acl.pattern()))
                && (principals.isEmpty() || principals.contains(acl.entry().principal()))
                && (host == null || address.equals(acl.entry().host()))
                && (!deny || acl.entry().permissionType() == AclPermissionType.DENY)
                && (operations.isEmpty()
                        || operations
                                .on(acl.pattern().resourceType())
                                .contains(acl.entry().operation()));
    }

    /** The ACLs to delete. Deleting a denial widens access, so it needs {@code --deny}. */
    Predicate<AclBinding> deletionFilter() {
        if (users.isEmpty() && resources.patterns().isEmpty()) {
            throw new UsageError("name the user or the resource whose ACLs to delete, such as --user alice");
        }
        return filter().and(acl -> acl.entry().permissionType() == permission());
    }

    private void requireEffective(ResourcePattern pattern) {
        String name = pattern.name();
        if (operations.on(pattern.resourceType()).isEmpty()) {
            throw new UsageError("no operation for '" + name + "': give --operation, --producer or --consumer");
        }
        AclRules.requireEffective(pattern);
    }

    private AclPermissionType permission() {
        return deny ? AclPermissionType.DENY : AclPermissionType.ALLOW;
    }

    private List<String> principals() {
        if (users.contains("")) {
            throw new UsageError("--user is empty: give a name, or '*' for all");
        }
        return users.stream().map(AclRules::principal).toList();
    }

    private String address() {
        return AclRules.host(host);
    }
}
