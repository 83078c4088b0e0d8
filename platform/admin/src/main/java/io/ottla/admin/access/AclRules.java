package io.ottla.admin.access;

import io.ottla.admin.InvalidChoiceException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** Turns what an operator writes into the parts of an ACL, and refuses what would silently match nothing. */
public final class AclRules {
    private static final Pattern IPV4 = Pattern.compile("((25[0-5]|2[0-4]\\d|[01]?\\d?\\d)(\\.(?!$)|$)){4}");

    private AclRules() {}

    /** What a producer needs on a type of resource. */
    public static Set<AclOperation> ofProducer(ResourceType type) {
        return switch (type) {
            case TOPIC -> Set.of(AclOperation.WRITE, AclOperation.DESCRIBE, AclOperation.CREATE);
            case TRANSACTIONAL_ID -> Set.of(AclOperation.WRITE, AclOperation.DESCRIBE);
            default -> Set.of();
        };
    }

    /** What a consumer needs on a type of resource. */
    public static Set<AclOperation> ofConsumer(ResourceType type) {
        return switch (type) {
            case TOPIC -> Set.of(AclOperation.READ, AclOperation.DESCRIBE);
            case GROUP -> Set.of(AclOperation.READ);
            default -> Set.of();
        };
    }

    /** Accepts {@code alter-configs}, {@code ALTER_CONFIGS} and {@code AlterConfigs}. {@code option} is for the message of a refusal. */
    public static AclOperation operation(String option, String name) {
        Set<AclOperation> known = EnumSet.complementOf(EnumSet.of(AclOperation.UNKNOWN, AclOperation.ANY));
        return known.stream()
                .filter(one -> one.name().replace("_", "").equalsIgnoreCase(name.replaceAll("[-_ ]", "")))
                .findFirst()
                .orElseThrow(() -> new InvalidChoiceException(option + ": '" + name + "' is not one of "
                        + known.stream().map(Enum::name).collect(Collectors.joining(","))));
    }

    /** One ACL for each operation and principal. */
    public static List<AclBinding> bindings(
            List<String> principals,
            ResourcePattern pattern,
            Set<AclOperation> operations,
            String host,
            AclPermissionType permission) {
        return operations.stream()
                .flatMap(operation -> principals.stream()
                        .map(principal -> new AclBinding(
                                pattern, new AccessControlEntry(principal, host, operation, permission))))
                .toList();
    }

    /** The principal of a user's name, which may be one already, or be {@code Group:NAME}. */
    public static String principal(String user) {
        return user.startsWith("User:") || isGroup(user) ? user : "User:" + user;
    }

    /** Whether a principal is a group of the issuer of tokens. */
    static boolean isGroup(String principal) {
        return principal.startsWith("Group:");
    }

    /** Refuses a group that nobody can be in. */
    public static void requireEffective(String principal) {
        if (principal.equals("Group:") || principal.equals("Group:*")) {
            throw new InvalidChoiceException("'" + principal + "' is no group: write Group:NAME, or '*' for all users");
        }
    }

    /** Refuses a name that ends with a star and is no wildcard. */
    public static void requireEffective(ResourcePattern pattern) {
        String name = pattern.name();
        boolean isWildcard =
                name.equals("*") || (name.equals("subject:*") && pattern.resourceType() == ResourceType.TOPIC);
        if (name.endsWith("*") && (!isWildcard || pattern.patternType() == PatternType.PREFIXED)) {
            throw new InvalidChoiceException(
                    "'" + name + "' is not a pattern: use '*' alone, or a prefix without the star");
        }
    }

    /** The host of an ACL. Brokers compare addresses as text, in Java's spelling. They validate ranges themselves. */
    public static String host(@Nullable String host) {
        if (host == null || host.equals("*") || host.contains("/")) {
            return host == null ? "*" : host;
        }
        InvalidChoiceException refusal = new InvalidChoiceException("the host '" + host + "' is not an IP address");
        if (!IPV4.matcher(host).matches() && !host.contains(":")) {
            throw refusal;
        }
        try {
            // In brackets, Java takes a text as an address and never looks it up.
            return InetAddress.getByName(host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host)
                    .getHostAddress();
        } catch (UnknownHostException e) {
            throw refusal;
        }
    }
}
