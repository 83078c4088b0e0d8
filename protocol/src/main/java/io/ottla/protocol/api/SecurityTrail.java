package io.ottla.protocol.api;

import io.ottla.limits.conventions.OwnField;
import io.ottla.limits.logging.AuditLog.Change;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** Reads the changes of ACLs, users and quotas for {@link Audited}. */
final class SecurityTrail {
    private SecurityTrail() {}

    static void aclsCreated(CreateAclsRequestData request, CreateAclsResponseData response, Audited.Trail trail) {
        Iterator<CreateAclsResponseData.AclCreationResult> results =
                response.results().iterator();
        for (var acl : request.creations()) {
            trail.add(
                    results.next().errorCode(),
                    () -> grant(
                            new Change(
                                    "CreateAcl",
                                    pattern(acl.resourceType(), acl.resourcePatternType(), acl.resourceName())),
                            acl.principal(),
                            acl.host(),
                            acl.operation(),
                            acl.permissionType()));
        }
    }

    static void aclsDeleted(DeleteAclsRequestData request, DeleteAclsResponseData response, Audited.Trail trail) {
        Iterator<DeleteAclsRequestData.DeleteAclsFilter> filters =
                request.filters().iterator();
        Set<DeleteAclsResponseData.DeleteAclsMatchingAcl> seen = new HashSet<>();
        for (var result : response.filterResults()) {
            var filter = filters.next();
            if (result.errorCode() != Errors.NONE.code()) {
                // After a timeout, only the filter is known.
                trail.add(
                        result.errorCode(),
                        () -> grant(
                                new Change(
                                        "DeleteAcl",
                                        pattern(
                                                filter.resourceTypeFilter(),
                                                filter.patternTypeFilter(),
                                                any(filter.resourceNameFilter()))),
                                any(filter.principalFilter()),
                                any(filter.hostFilter()),
                                filter.operation(),
                                filter.permissionType()));
            }
            result.matchingAcls().stream()
                    .filter(seen::add)
                    .forEach(acl -> trail.add(
                            acl.errorCode(),
                            () -> grant(
                                    new Change(
                                            "DeleteAcl",
                                            pattern(acl.resourceType(), acl.patternType(), acl.resourceName())),
                                    acl.principal(),
                                    acl.host(),
                                    acl.operation(),
                                    acl.permissionType())));
        }
    }

    private static String any(@Nullable String filter) {
        return filter == null ? "ANY" : filter;
    }

    private static String pattern(byte resourceType, byte patternType, String name) {
        return ResourceType.fromCode(resourceType) + ":" + PatternType.fromCode(patternType) + ":" + name;
    }

    private static Change grant(Change change, String principal, String host, byte operation, byte permission) {
        return change.with("permission", AclPermissionType.fromCode(permission))
                .with("operation", AclOperation.fromCode(operation))
                .with("principal", principal)
                .with("host", host);
    }

    static void usersChanged(
            AlterUserScramCredentialsRequestData request,
            AlterUserScramCredentialsResponseData response,
            Audited.Trail trail) {
        var set = request.upsertions().stream().collect(Collectors.groupingBy(one -> one.name()));
        var removed = request.deletions().stream().collect(Collectors.groupingBy(one -> one.name()));
        for (var result : response.results()) {
            trail.add(result.errorCode(), () -> {
                Change change = new Change("ChangeUser", result.user());
                set.getOrDefault(result.user(), List.of())
                        .forEach(one -> change.withHidden(mechanism(one.mechanism())));
                set.getOrDefault(result.user(), List.of()).stream()
                        .flatMap(one -> OwnField.of(one, Long.BYTES).stream())
                        .findFirst()
                        .ifPresent(field -> change.with("keep.old.ms", field.getLong()));
                removed.getOrDefault(result.user(), List.of())
                        .forEach(one -> change.with(mechanism(one.mechanism()), null));
                return change;
            });
        }
    }

    private static String mechanism(byte type) {
        return ScramMechanism.fromType(type).mechanismName();
    }

    static void quotasChanged(
            AlterClientQuotasRequestData request, AlterClientQuotasResponseData response, Audited.Trail trail) {
        if (request.validateOnly()) {
            return;
        }
        Iterator<AlterClientQuotasResponseData.EntryData> results =
                response.entries().iterator();
        for (var entry : request.entries()) {
            trail.add(results.next().errorCode(), () -> {
                // The names are details, so that none can pass for two.
                Change change = new Change(
                        "ChangeQuota",
                        entry.entity().stream().map(part -> part.entityType()).collect(Collectors.joining(",")));
                entry.entity()
                        .forEach(part ->
                                change.with(part.entityType(), Objects.toString(part.entityName(), "<default>")));
                entry.ops().forEach(op -> change.with(op.key(), op.remove() ? null : op.value()));
                return change;
            });
        }
    }
}
