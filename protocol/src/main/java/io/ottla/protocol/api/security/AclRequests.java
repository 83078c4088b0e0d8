package io.ottla.protocol.api.security;

import static io.ottla.protocol.api.security.SecurityRequests.require;

import io.ottla.actors.access.Access;
import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.metadata.security.Acl;
import io.ottla.actors.metadata.security.AclPattern;
import io.ottla.actors.metadata.security.Acls;
import io.ottla.protocol.Broker;
import java.util.List;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.server.authorizer.internals.CidrUtils;

/** Reads and validates the ACLs and filters of requests. */
final class AclRequests {
    private AclRequests() {}

    /** Throws unless the caller may change ACLs and the node enforces them. */
    static void requireAlterable(Broker broker, Access access) {
        SecurityRequests.requireOnCluster(access, Operation.ALTER);
        if (broker.authorizer().acls().isEmpty()) {
            throw new SecurityDisabledException("No Authorizer is configured.");
        }
    }

    /** The ACL to create; throws INVALID_REQUEST if it is not valid. */
    static Acl acl(AclCreation creation) {
        AclOperation operation = AclOperation.fromCode(creation.operation());
        AclPermissionType permission = AclPermissionType.fromCode(creation.permissionType());
        require(!operation.isUnknown() && operation != AclOperation.ANY, "Invalid operation " + operation);
        require(!permission.isUnknown() && permission != AclPermissionType.ANY, "Invalid permissionType " + permission);
        require(
                creation.principal().contains(":"),
                "Could not parse principal from `" + creation.principal()
                        + "`: write it with its type, as in User:alice");
        return new Acl(pattern(creation), creation.principal(), host(creation.host()), operation, permission);
    }

    static AclBindingFilter filter(DeleteAclsFilter filter) {
        return new AclBindingFilter(
                new ResourcePatternFilter(
                        ResourceType.fromCode(filter.resourceTypeFilter()),
                        filter.resourceNameFilter(),
                        PatternType.fromCode(filter.patternTypeFilter())),
                new AccessControlEntryFilter(
                        filter.principalFilter(),
                        filter.hostFilter(),
                        AclOperation.fromCode(filter.operation()),
                        AclPermissionType.fromCode(filter.permissionType())));
    }

    static AclBindingFilter filter(DescribeAclsRequestData request) {
        return filter(new DeleteAclsFilter()
                .setResourceTypeFilter(request.resourceTypeFilter())
                .setResourceNameFilter(request.resourceNameFilter())
                .setPatternTypeFilter(request.patternTypeFilter())
                .setPrincipalFilter(request.principalFilter())
                .setHostFilter(request.hostFilter())
                .setOperation(request.operation())
                .setPermissionType(request.permissionType()));
    }

    /** The ACLs that match; throws INVALID_REQUEST for unknown codes. A filter for exactly one ACL needs no scan. */
    static List<Acl> matching(Acls acls, AclBindingFilter filter) {
        require(!filter.isUnknown(), "The filter contains UNKNOWN elements: " + filter);
        ResourcePatternFilter resource = filter.patternFilter();
        if (filter.matchesAtMostOne() && resource.patternType().isSpecific()) {
            AccessControlEntryFilter entry = filter.entryFilter();
            AclPattern pattern = new AclPattern(resource.resourceType(), resource.name(), resource.patternType());
            Acl acl = new Acl(pattern, entry.principal(), entry.host(), entry.operation(), entry.permissionType());
            return acls.contains(acl) ? List.of(acl) : List.of();
        }
        return acls.stream().filter(acl -> filter.matches(acl.binding())).toList();
    }

    private static AclPattern pattern(AclCreation creation) {
        ResourceType type = ResourceType.fromCode(creation.resourceType());
        PatternType patternType = PatternType.fromCode(creation.resourcePatternType());
        String name = creation.resourceName();
        require(!type.isUnknown() && type != ResourceType.ANY, "Invalid resourceType " + type);
        require(patternType.isSpecific(), "Invalid patternType " + patternType);
        require(
                type != ResourceType.CLUSTER || name.equals(Resource.CLUSTER.name()),
                "The only valid name for the CLUSTER resource is " + Resource.CLUSTER.name());
        require(!name.isEmpty(), "Invalid empty resource name");
        return new AclPattern(type, name, patternType);
    }

    private static String host(String host) {
        require(!host.isEmpty(), "The host must not be empty: use * for every address");
        if (host.contains("/")) {
            try {
                CidrUtils.validate(host);
            } catch (IllegalArgumentException invalid) {
                throw new InvalidRequestException(
                        "Invalid CIDR notation '" + host + "': " + invalid.getMessage(), invalid);
            }
        }
        return host;
    }
}
