package io.ottla.mirror.link.acls;

import io.ottla.mirror.link.admin.AclScope;
import io.ottla.mirror.link.admin.Answers;
import io.ottla.mirror.link.admin.Link;
import io.ottla.mirror.link.admin.LinkSettings;
import io.ottla.mirror.link.admin.MirrorTopic;
import io.ottla.mirror.link.admin.Notes;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Decides which ACLs a link creates and deletes in one round. */
final class AclChoice {
    /** Each has a note, and a link has room for 20,000 settings and notes. */
    private static final int MAX_NARROWED = 12_000;

    private static final int MAX_NAMED = 5;

    private final LinkSettings settings;
    private final AclScope scope;
    private final Set<String> mirrored;
    private final Set<String> failedOver;
    private final Set<String> created;
    private final Set<AclBinding> originals;
    private final Set<AclBinding> present;
    private final List<AclBinding> leftBehind;

    /** Takes the link's topics, and the ACLs of the source and of this cluster. */
    AclChoice(Link link, Collection<MirrorTopic> mirrors, Set<AclBinding> atSource, Set<AclBinding> present) {
        settings = link.settings();
        scope = settings.aclScope().orElse(AclScope.ALL);
        mirrored = names(mirrors, true);
        failedOver = failedOver(link, mirrors);
        created = Notes.ACL.read(link).keySet();
        originals = new HashSet<>(atSource);
        originals.removeIf(acl -> !settings.selectsAcl(acl, mirrored));
        this.present = present;
        leftBehind = atSource.stream()
                .filter(acl -> !present.contains(acl))
                .filter(acl -> LinkSettings.covers(acl.pattern(), failedOver)
                        ? isSparedGrant(acl)
                        : settings.leavesBehind(acl, mirrored))
                .toList();
    }

    /** Whether mirrors lack this grant, because it would also open a topic that has failed over. */
    private boolean isSparedGrant(AclBinding acl) {
        return acl.entry().permissionType() == AclPermissionType.ALLOW
                && originals.contains(acl)
                && !scope.narrows(acl.pattern())
                && LinkSettings.covers(acl.pattern(), mirrored);
    }

    /**
     * The source's ACLs without its copies of this cluster's own. Copied back, those would outlive the revocation of their originals.
     *
     * @param origins by key, for each ACL that a link of the source created there, the cluster that it belongs to
     * @param here the id of this cluster
     */
    static Set<AclBinding> withoutReturns(
            Link link, Set<AclBinding> atSource, Map<String, String> origins, String here, Set<AclBinding> present) {
        Set<String> created = Notes.ACL.read(link).keySet();
        Map<AccessControlEntry, List<AclBinding>> ownWide = present.stream()
                .filter(acl -> AclScope.MIRRORS.narrows(acl.pattern()) && !created.contains(AclPlan.key(acl)))
                .collect(Collectors.groupingBy(AclBinding::entry));
        Set<AclBinding> rest = new HashSet<>(atSource);
        rest.removeIf(acl -> {
            String origin = origins.get(AclPlan.key(acl));
            // A failover gives a narrowed copy to the source, while its wildcard or prefix is still here.
            return origin != null
                    && (origin.equals(here)
                            || ownWide.getOrDefault(acl.entry(), List.of()).stream()
                                    .anyMatch(own -> AclScope.includes(own.pattern(), acl.pattern())));
        });
        return rest;
    }

    /** Whether an ACL is narrowed to the link's groups. */
    boolean needsGroups() {
        return originals.stream().map(AclBinding::pattern).anyMatch(wide -> isGroup(wide) && scope.narrows(wide));
    }

    /**
     * The groups that read the mirrors at the source, and those that did and still exist here. A group or a coordinator that does not
     * answer must not hold up revocations. The sync of offsets reports it.
     *
     * @param here the groups of this cluster; empty if some are unknown
     */
    Set<String> groups(Optional<Set<String>> here, Answers<String, Map<TopicPartition, OffsetAndMetadata>> atSource) {
        Set<String> groups = present.stream()
                .filter(acl -> isGroup(acl.pattern()) && created.contains(AclPlan.key(acl)))
                .filter(acl -> acl.pattern().patternType() == PatternType.LITERAL)
                .map(acl -> acl.pattern().name())
                .collect(Collectors.toSet());
        here.ifPresent(groups::retainAll);
        atSource.values().forEach((group, offsets) -> {
            if (offsets.keySet().stream().anyMatch(partition -> mirrored.contains(partition.topic()))) {
                groups.add(group);
            }
        });
        groups.removeIf(group -> !settings.selectsGroup(group) || group.equals(ResourcePattern.WILDCARD_RESOURCE));
        return groups;
    }

    AclPlan plan(Set<String> groups) {
        Set<ResourcePattern> names = new HashSet<>();
        mirrored.forEach(topic -> names.add(new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL)));
        groups.forEach(group -> names.add(new ResourcePattern(ResourceType.GROUP, group, PatternType.LITERAL)));
        Set<AclBinding> wanted = scope.copies(originals, names);
        wanted.addAll(narrowedDenials(wanted, present, mirrored, failedOver));
        AclPlan plan = AclPlan.of(wanted, present, created).sparing(failedOver);
        return wanted.size() > MAX_NARROWED && wanted.size() > originals.size()
                ? plan.onlyRevocations("narrowing would make more than " + MAX_NARROWED
                        + " ACLs, so none is added: set acl.scope=prefixes or all, or limit acl.principals")
                : plan;
    }

    /** Whether the schemas are mirrored, and no ACL here names a subject. */
    boolean lacksSubjectAcls() {
        return mirrored.contains(LinkSettings.SCHEMAS)
                && present.stream().map(AclBinding::pattern).noneMatch(LinkSettings::isSubject);
    }

    /** Why the copies reach further than the mirrors, or less far than the clients may need. */
    Optional<String> warning() {
        return Stream.of(warning(settings.aclScope(), originals), aboutLeftBehind())
                .flatMap(Optional::stream)
                .reduce((first, second) -> first + "; " + second);
    }

    /** With allow.everyone.if.no.acl.found, a resource whose ACLs stay behind is open to all users here. */
    private Optional<String> aboutLeftBehind() {
        if (leftBehind.isEmpty()) {
            return Optional.empty();
        }
        String named = leftBehind.stream()
                .sorted(Comparator.comparing(
                                (AclBinding acl) -> acl.pattern().resourceType().name())
                        .thenComparing(AclChoice::words))
                .limit(MAX_NAMED)
                .map(AclChoice::words)
                .collect(Collectors.joining(", "));
        return Optional.of("ACLs of the source that are not copied: " + leftBehind.size() + ", such as " + named
                + ": create them here"
                + (leftBehind.stream().allMatch(acl -> acl.pattern().resourceType() == ResourceType.TOPIC)
                        ? ""
                        : ", or add their types to acl.resource.types"));
    }

    private static String words(AclBinding acl) {
        ResourcePattern resource = acl.pattern();
        return acl.entry().principal() + " " + acl.entry().permissionType() + " "
                + acl.entry().operation() + " on "
                + resource.resourceType() + " " + resource.name()
                + (resource.patternType() == PatternType.PREFIXED ? "*" : "");
    }

    static Optional<String> warning(Optional<AclScope> scope, Set<AclBinding> originals) {
        if (scope.isEmpty()) {
            return originals.stream().anyMatch(acl -> AclScope.MIRRORS.narrows(acl.pattern()))
                    ? Optional.of(
                            "copied ACLs with wildcards and prefixes also cover this cluster's own topics and groups:"
                                    + " set acl.scope=mirrors to narrow them, or acl.scope=all to keep them")
                    : Optional.empty();
        }
        return Optional.of(scope.get().leftOut(originals))
                .filter(grants -> !grants.isEmpty())
                .map(grants -> "set acl.scope=prefixes or all, or grant these rights on transactional ids here,"
                        + " because they are not copied: " + String.join(", ", grants));
    }

    /** The keys of the created ACLs that cover one of the topics. */
    static List<String> covering(Set<AclBinding> present, Set<String> created, Set<String> topics) {
        return present.stream()
                .filter(acl -> LinkSettings.covers(acl.pattern(), topics))
                .map(AclPlan::key)
                .filter(created::contains)
                .toList();
    }

    /** A new DENY that also covers a failed-over topic is not copied. These ACLs apply it to each mirror by name. */
    static List<AclBinding> narrowedDenials(
            Set<AclBinding> wanted, Set<AclBinding> present, Set<String> mirrored, Set<String> failedOver) {
        return wanted.stream()
                .filter(acl -> acl.entry().permissionType() == AclPermissionType.DENY)
                .filter(acl -> !present.contains(acl) && LinkSettings.covers(acl.pattern(), failedOver))
                .flatMap(acl -> mirrored.stream()
                        .filter(topic -> LinkSettings.covers(acl.pattern(), Set.of(topic)))
                        .map(topic -> new AclBinding(
                                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL), acl.entry())))
                .toList();
    }

    /** Includes topics that were deleted after their failover. A Streams reset, for example, creates them again. */
    static Set<String> failedOver(Link link, Collection<MirrorTopic> mirrors) {
        Set<String> topics = new HashSet<>(Notes.FAILED_OVER.read(link).keySet());
        topics.removeAll(names(mirrors, true));
        topics.addAll(names(mirrors, false));
        return topics;
    }

    private static Set<String> names(Collection<MirrorTopic> mirrors, boolean linked) {
        return mirrors.stream()
                .filter(mirror -> mirror.isLinked() == linked)
                .map(MirrorTopic::name)
                .collect(Collectors.toSet());
    }

    private static boolean isGroup(ResourcePattern pattern) {
        return pattern.resourceType() == ResourceType.GROUP;
    }
}
