package io.ottla.admin.access;

import static io.ottla.clients.KafkaResults.result;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;

/** Says who may read a topic, by the rules of the authorizer. The nodes themselves always may, and are not listed. */
public final class TopicReaders {
    /** Stands for each user who has no row of their own, and is in no group that has one. */
    public static final String OTHERS = "User:*";

    private static final String GROUPS_CLAIM = "ottla.token.groups.claim";
    private static final List<String> ANYWHERE = List.of("*");

    private TopicReaders() {}

    /**
     * The decision for one principal.
     *
     * @param from the addresses or ranges from which it may read, or {@code *}; empty unless it is allowed
     * @param except those from which it may not, even if {@code from} covers them
     */
    public record Reader(String principal, boolean allowed, List<String> from, List<String> except, String reason) {}

    /** Asks the cluster. The topic need not exist. The caller needs DESCRIBE and DESCRIBE_CONFIGS on the cluster. */
    public static List<Reader> of(Admin admin, String topic) {
        Topic.validate(topic);
        Collection<AclBinding> acls;
        try {
            acls = result(admin.describeAcls(new AclBindingFilter(covering(topic), AccessControlEntryFilter.ANY))
                    .values());
        } catch (SecurityDisabledException e) {
            return List.of(everywhere(OTHERS, "ACLs are switched off"));
        }
        Map<String, String> file = fileOfANode(admin);
        Set<String> superUsers = Arrays.stream(
                        file.getOrDefault("super.users", "").split(";"))
                .map(String::strip)
                .filter(name -> !name.isEmpty() && !AclRules.isGroup(name))
                .collect(Collectors.toSet());
        return decide(
                topic,
                acls,
                superUsers,
                Boolean.parseBoolean(
                        file.getOrDefault("allow.everyone.if.no.acl.found", "").strip()),
                !file.getOrDefault(GROUPS_CLAIM, "").isBlank());
    }

    /** The authorizer reads its settings at the start, and ignores dynamic values. */
    private static Map<String, String> fileOfANode(Admin admin) {
        Node node = Collections.min(result(admin.describeCluster().nodes()), Comparator.comparingInt(Node::id));
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, node.idString());
        Map<String, String> file = new HashMap<>();
        result(admin.describeConfigs(List.of(broker), new DescribeConfigsOptions().includeSynonyms(true))
                        .all())
                .values()
                .stream()
                .flatMap(config -> config.entries().stream())
                .flatMap(entry -> entry.synonyms().stream())
                .filter(one -> one.source() == ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG && one.value() != null)
                .forEach(one -> file.put(one.name(), one.value()));
        return file;
    }

    private static ResourcePatternFilter covering(String topic) {
        return new ResourcePatternFilter(ResourceType.TOPIC, topic, PatternType.MATCH);
    }

    /**
     * One row for each super user and each principal that an ACL on reading names, and a last one for all {@link #OTHERS}.
     *
     * @param hasGroups whether tokens give their users groups
     */
    public static List<Reader> decide(
            String topic,
            Collection<AclBinding> acls,
            Set<String> superUsers,
            boolean openByDefault,
            boolean hasGroups) {
        List<AclBinding> covering = acls.stream()
                .filter(acl -> covering(topic).matches(acl.pattern()))
                .toList();
        Map<String, List<AclBinding>> byPrincipal = covering.stream()
                .filter(acl -> acl.entry().operation() == AclOperation.READ
                        || acl.entry().operation() == AclOperation.ALL
                        // Without DESCRIBE, a client cannot find the leaders.
                        || (acl.entry().operation() == AclOperation.DESCRIBE && denies(acl)))
                .sorted(Comparator.comparing(AclBinding::toString))
                .collect(Collectors.groupingBy(acl -> acl.entry().principal()));
        List<AclBinding> ofEverybody = byPrincipal.getOrDefault(OTHERS, List.of());
        Set<String> named = new TreeSet<>(superUsers);
        named.addAll(byPrincipal.keySet());
        named.remove(OTHERS);
        List<String> deniedGroups = named.stream()
                .filter(principal -> hasGroups && AclRules.isGroup(principal))
                .filter(group ->
                        byPrincipal.getOrDefault(group, List.of()).stream().anyMatch(TopicReaders::denies))
                .toList();
        List<Reader> readers = new ArrayList<>();
        for (String principal : named) {
            List<AclBinding> own = new ArrayList<>(byPrincipal.getOrDefault(principal, List.of()));
            own.addAll(ofEverybody);
            if (superUsers.contains(principal)) {
                readers.add(everywhere(principal, "is in super.users"));
            } else if (AclRules.isGroup(principal) && !hasGroups) {
                readers.add(new Reader(
                        principal,
                        false,
                        List.of(),
                        List.of(),
                        "has no members, because " + GROUPS_CLAIM + " is not set"));
            } else {
                readers.add(unlessIn(deniedGroups, byAcls(principal, own)));
            }
        }
        readers.add(
                covering.isEmpty() && openByDefault
                        ? everywhere(OTHERS, "no ACL covers the topic, and allow.everyone.if.no.acl.found is true")
                        : unlessIn(deniedGroups, byAcls(OTHERS, ofEverybody)));
        return readers;
    }

    /** Only the issuer knows who is in a group, so the row names the groups whose denials would win. */
    private static Reader unlessIn(List<String> deniedGroups, Reader reader) {
        List<String> others = deniedGroups.stream()
                .filter(group -> !group.equals(reader.principal()))
                .toList();
        return reader.allowed() && !others.isEmpty()
                ? new Reader(
                        reader.principal(),
                        true,
                        reader.from(),
                        reader.except(),
                        reader.reason() + ", unless denied as a member of " + String.join(" or ", others))
                : reader;
    }

    private static boolean denies(AclBinding acl) {
        return acl.entry().permissionType() == AclPermissionType.DENY;
    }

    private static Reader everywhere(String principal, String reason) {
        return new Reader(principal, true, ANYWHERE, List.of(), reason);
    }

    private static Reader byAcls(String principal, List<AclBinding> acls) {
        List<AclBinding> denials = acls.stream().filter(TopicReaders::denies).toList();
        List<String> except = hosts(denials);
        List<AclBinding> grants = acls.stream()
                .filter(acl -> acl.entry().permissionType() == AclPermissionType.ALLOW
                        && !except.equals(ANYWHERE)
                        && !except.contains(acl.entry().host()))
                .toList();
        if (grants.isEmpty()) {
            return new Reader(
                    principal,
                    false,
                    List.of(),
                    List.of(),
                    denials.isEmpty() ? "no ACL allows it" : reason("denied", denials));
        }
        return new Reader(principal, true, hosts(grants), except, reason("allowed", grants));
    }

    private static List<String> hosts(List<AclBinding> acls) {
        List<String> hosts =
                acls.stream().map(acl -> acl.entry().host()).distinct().sorted().toList();
        return hosts.containsAll(ANYWHERE) ? ANYWHERE : hosts;
    }

    private static String reason(String verb, List<AclBinding> acls) {
        return acls.stream()
                .map(acl -> acl.entry().operation() + " on "
                        + (acl.pattern().patternType() == PatternType.PREFIXED ? "the prefix " : "topic ")
                        + acl.pattern().name() + (acl.entry().principal().equals(OTHERS) ? " for all users" : ""))
                .distinct()
                .collect(Collectors.joining(", ", verb + " ", ""));
    }
}
