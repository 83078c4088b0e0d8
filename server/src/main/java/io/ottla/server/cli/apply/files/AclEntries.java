package io.ottla.server.cli.apply.files;

import io.ottla.admin.InvalidChoiceException;
import io.ottla.admin.access.AclRules;
import io.ottla.server.cli.apply.state.Key;
import io.ottla.server.cli.command.Present;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** The entries of {@code acls}. Their keys are the options of {@code ottla acl add}. */
final class AclEntries {
    private static final Map<ResourceType, String> RESOURCES = new EnumMap<>(Map.of(
            ResourceType.TOPIC, "topic",
            ResourceType.GROUP, "group",
            ResourceType.TRANSACTIONAL_ID, "transactional-id",
            ResourceType.DELEGATION_TOKEN, "delegation-token",
            ResourceType.USER, "token-owner"));
    private static final Map<String, Function<ResourceType, Set<AclOperation>>> ROLES =
            new TreeMap<>(Map.of("consumer", AclRules::ofConsumer, "producer", AclRules::ofProducer));
    static final List<String> KEYS = Stream.concat(
                    Stream.of("user", "principal", "role", "operation", "cluster", "prefixed", "host", "deny"),
                    RESOURCES.values().stream())
            .toList();

    private final Map<String, Yaml> keys;

    private AclEntries(Yaml entry) {
        this.keys = entry.map(KEYS);
    }

    /** One ACL for each user, resource and operation of an entry, and at most {@code room}. */
    static List<AclBinding> read(Yaml entry, int room) {
        AclEntries given = new AclEntries(entry);
        List<String> principals = given.principals();
        List<ResourcePattern> patterns = given.patterns();
        if (principals.isEmpty() || patterns.isEmpty()) {
            throw entry.mistake("name a user and a resource, such as 'user: alice' and 'topic: orders'");
        }
        if ((long) principals.size() * patterns.size() > room) {
            throw entry.mistake("the files have more than " + ClusterFiles.MAX_ITEMS + " items; use prefixed ACLs");
        }
        Yaml address = given.keys.get("host");
        String host = address == null ? "*" : address.parse(AclRules::host);
        AclPermissionType permission = given.flag("deny") ? AclPermissionType.DENY : AclPermissionType.ALLOW;
        List<AclBinding> acls = new ArrayList<>();
        for (ResourcePattern pattern : patterns) {
            Set<AclOperation> operations = given.operations(pattern.resourceType());
            if (operations.isEmpty()) {
                throw entry.mistake(
                        "no operation for '" + pattern.name() + "': give an operation, or a role that uses it");
            }
            acls.addAll(AclRules.bindings(principals, pattern, operations, host, permission));
        }
        return acls;
    }

    private Stream<Yaml> each(String key) {
        return Stream.ofNullable(keys.get(key)).flatMap(value -> value.list().stream());
    }

    private boolean flag(String key) {
        return Optional.ofNullable(keys.get(key)).filter(Yaml::flag).isPresent();
    }

    private List<String> principals() {
        return Stream.concat(
                        each("user")
                                .map(user -> user.parse(name -> {
                                    String principal = AclRules.principal(required(name));
                                    AclRules.requireEffective(principal);
                                    return principal;
                                })),
                        each("principal").map(principal -> principal.parse(AclEntries::required)))
                .toList();
    }

    private List<ResourcePattern> patterns() {
        PatternType form = flag("prefixed") ? PatternType.PREFIXED : PatternType.LITERAL;
        List<ResourcePattern> patterns = new ArrayList<>();
        RESOURCES.forEach((type, key) -> each(key)
                .forEach(resource -> patterns.add(resource.parse(name -> {
                    ResourcePattern pattern = new ResourcePattern(type, required(name), form);
                    AclRules.requireEffective(pattern);
                    return pattern;
                }))));
        if (flag("cluster")) {
            patterns.add(new ResourcePattern(ResourceType.CLUSTER, Resource.CLUSTER_NAME, PatternType.LITERAL));
        }
        return patterns;
    }

    private static String required(String name) {
        if (name.isEmpty()) {
            throw new InvalidChoiceException("a name is empty: use '*' for all");
        }
        return name;
    }

    private Set<AclOperation> operations(ResourceType type) {
        Set<AclOperation> operations = EnumSet.noneOf(AclOperation.class);
        each("operation").forEach(one -> operations.add(one.parse(name -> AclRules.operation("operation", name))));
        each("role").forEach(role -> {
            String name = role.text().toLowerCase(Locale.ROOT);
            role.requireAmong(name, ROLES.keySet(), "role");
            operations.addAll(Present.in(ROLES, name).apply(type));
        });
        return operations;
    }

    /** One entry for each user and resource, with roles where their operations are complete. */
    static List<Map<String, Object>> write(List<AclBinding> acls) {
        Map<Key.Acl, Set<AclOperation>> grouped = new TreeMap<>(Key.ORDER);
        for (AclBinding acl : acls) {
            AccessControlEntry entry = acl.entry();
            AccessControlEntry any =
                    new AccessControlEntry(entry.principal(), entry.host(), AclOperation.ALL, entry.permissionType());
            grouped.computeIfAbsent(
                            new Key.Acl(new AclBinding(acl.pattern(), any)), _ -> EnumSet.noneOf(AclOperation.class))
                    .add(entry.operation());
        }
        return grouped.entrySet().stream()
                .map(one -> write(one.getKey().binding(), one.getValue()))
                .toList();
    }

    private static Map<String, Object> write(AclBinding acl, Set<AclOperation> operations) {
        Map<String, Object> entry = new LinkedHashMap<>();
        String principal = acl.entry().principal();
        String user = principal.replaceFirst("^User:", "");
        boolean isUser = AclRules.principal(user).equals(principal);
        entry.put(isUser ? "user" : "principal", isUser ? user : principal);
        ResourceType type = acl.pattern().resourceType();
        entry.put(
                RESOURCES.getOrDefault(type, "cluster"),
                type == ResourceType.CLUSTER ? "true" : acl.pattern().name());
        entry.put("prefixed", acl.pattern().patternType() == PatternType.PREFIXED ? "true" : null);
        List<String> roles = new ArrayList<>();
        Set<AclOperation> rest = EnumSet.copyOf(operations);
        ROLES.forEach((name, role) -> {
            if (!role.apply(type).isEmpty() && operations.containsAll(role.apply(type))) {
                roles.add(name);
                rest.removeAll(role.apply(type));
            }
        });
        entry.put("role", oneOrAll(roles));
        entry.put("operation", oneOrAll(rest.stream().map(Key.Acl::word).toList()));
        entry.put("host", acl.entry().host().equals("*") ? null : acl.entry().host());
        entry.put("deny", acl.entry().permissionType() == AclPermissionType.DENY ? "true" : null);
        return entry;
    }

    private static @Nullable Object oneOrAll(List<String> words) {
        return words.isEmpty() ? null : words.size() == 1 ? words.getFirst() : words;
    }
}
