package io.ottla.actors.access;

import io.ottla.actors.metadata.security.Acl;
import io.ottla.actors.metadata.security.AclPattern;
import io.ottla.actors.metadata.security.Acls;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.server.authorizer.internals.CidrUtils;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;

/**
 * Finds the ACLs that apply to one caller. The cost of a decision depends on the name's length and the caller's groups, not on the
 * ACL count. Only for unknown groups are the principals of a resource scanned.
 */
final class AclLookup {
    private static final String WILDCARD = "*";
    private static final String EVERYBODY = "User:*";

    /** Turns a prefix into a name that no literal ACL and no longer prefix covers in practice. */
    private static final String UNUSED_SUFFIX = "\0";

    private final Acls acls;
    private final Caller caller;
    private final List<String> principals = new ArrayList<>();

    AclLookup(Acls acls, Caller caller) {
        this.acls = acls;
        this.caller = caller;
        principals.add(caller.principal().toString());
        principals.add(EVERYBODY);
        caller.groups().ifPresent(names -> names.forEach(name -> principals.add(Caller.GROUP_PREFIX + name)));
    }

    /** The decision of the ACLs, in which a DENY wins; empty if no ACL of any principal covers the resource. */
    Optional<Ruling> decide(Operation operation, Resource resource) {
        boolean covered = false;
        Ruling ruling = Ruling.DEFAULT_DENY;
        for (AclPattern pattern : patternsCovering(resource)) {
            PMap<String, PSet<Acl>> byPrincipal = acls.byPattern().get(pattern);
            if (byPrincipal == null) {
                continue;
            }
            covered = true;
            for (Acl acl : matching(byPrincipal, operation)) {
                ruling = Ruling.by(acl);
                if (!ruling.allowed()) {
                    return Optional.of(ruling);
                }
            }
        }
        return covered ? Optional.of(ruling) : Optional.empty();
    }

    /** One resource that only wildcards cover, and one for each pattern with an ACL for the caller. */
    Stream<Resource> samples(Resource.Type type) {
        Stream<String> named = acls.byPattern().entrySet().stream()
                .filter(entry -> isOfType(entry.getKey(), type))
                .filter(entry -> principals.stream().anyMatch(entry.getValue()::containsKey))
                .map(Map.Entry::getKey)
                .map(pattern -> pattern.name().substring(type.aclPrefix.length())
                        + (pattern.patternType() == PatternType.PREFIXED ? UNUSED_SUFFIX : ""));
        return Stream.concat(Stream.of(UNUSED_SUFFIX), named).map(name -> new Resource(type, name));
    }

    private static boolean isOfType(AclPattern pattern, Resource.Type type) {
        Resource.Type subject = Resource.Type.SUBJECT;
        boolean ofSubjects = pattern.type() == subject.aclType && pattern.name().startsWith(subject.aclPrefix);
        return pattern.type() == type.aclType && ofSubjects == (type == subject);
    }

    private List<AclPattern> patternsCovering(Resource resource) {
        Resource.Type type = resource.type();
        String name = type.aclPrefix + resource.name();
        List<AclPattern> patterns = new ArrayList<>();
        patterns.add(new AclPattern(type.aclType, name, PatternType.LITERAL));
        patterns.add(new AclPattern(type.aclType, type.aclPrefix + WILDCARD, PatternType.LITERAL));
        for (int length : acls.prefixLengths().keySet()) {
            if (length >= type.aclPrefix.length() && length <= name.length()) {
                patterns.add(new AclPattern(type.aclType, name.substring(0, length), PatternType.PREFIXED));
            }
        }
        return patterns;
    }

    private List<Acl> matching(PMap<String, PSet<Acl>> byPrincipal, Operation operation) {
        List<Acl> matching = new ArrayList<>();
        for (String principal : principals) {
            for (Acl acl : byPrincipal.getOrDefault(principal, HashTreePSet.empty())) {
                if (coversOperation(acl, operation) && coversHost(acl.host())) {
                    matching.add(acl);
                }
            }
        }
        if (caller.groups().isEmpty()) {
            addDenialsOfAllGroups(byPrincipal, operation, matching);
        }
        return matching;
    }

    /** A caller whose groups are unknown may be in any of them. */
    private void addDenialsOfAllGroups(PMap<String, PSet<Acl>> byPrincipal, Operation operation, List<Acl> matching) {
        byPrincipal.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(Caller.GROUP_PREFIX))
                .flatMap(entry -> entry.getValue().stream())
                .filter(acl -> acl.permission() == AclPermissionType.DENY
                        && coversOperation(acl, operation)
                        && coversHost(acl.host()))
                .forEach(matching::add);
    }

    private boolean coversHost(String host) {
        if (host.equals(WILDCARD)) {
            return true;
        }
        String address = caller.address().getHostAddress();
        return host.contains("/") ? CidrUtils.isInRange(address, host) : host.equals(address);
    }

    /** Only an ALLOW implies other operations. */
    private static boolean coversOperation(Acl acl, Operation operation) {
        if (acl.operation() == AclOperation.ALL || acl.operation() == operation.aclOperation()) {
            return true;
        }
        if (acl.permission() == AclPermissionType.DENY) {
            return false;
        }
        return switch (acl.operation()) {
            case READ, WRITE, DELETE, ALTER -> operation == Operation.DESCRIBE;
            case ALTER_CONFIGS -> operation == Operation.DESCRIBE_CONFIGS;
            default -> false;
        };
    }
}
