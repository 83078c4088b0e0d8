package io.ottla.mirror.link;

import static io.ottla.clients.KafkaResults.result;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies the source's ACLs, and deletes those that the link created and the source no longer has. */
final class AclSync {
    private static final Logger LOG = LoggerFactory.getLogger(AclSync.class);

    /** Each has a note, and a link has room for 20,000 settings and notes. */
    private static final int MAX_NARROWED = 12_000;

    private boolean toldNoAuthorizer;
    private boolean sourceHasLinks = true;
    private Optional<String> warning = Optional.empty();

    /** The changes of one round. {@code forget} names the notes that are no longer needed. */
    record Plan(List<AclBinding> create, List<AclBinding> delete, List<String> forget) {
        /** Leaves out the changes that would affect these topics, whose clients now depend on this cluster. */
        Plan sparing(Set<String> topics) {
            return new Plan(
                    create.stream()
                            .filter(acl -> !LinkSettings.covers(acl.pattern(), topics))
                            .toList(),
                    delete.stream()
                            .filter(acl -> !LinkSettings.covers(acl.pattern(), topics))
                            .toList(),
                    forget);
        }

        /** Only the grants that end. */
        Plan revocations() {
            List<AclBinding> grants = delete.stream()
                    .filter(acl -> acl.entry().permissionType() == AclPermissionType.ALLOW)
                    .toList();
            return new Plan(List.of(), grants, grants.stream().map(AclSync::key).toList());
        }

        static Plan of(Set<AclBinding> wanted, Set<AclBinding> present, Set<String> created) {
            Set<String> keys = wanted.stream().map(AclSync::key).collect(Collectors.toSet());
            return new Plan(
                    wanted.stream().filter(acl -> !present.contains(acl)).toList(),
                    present.stream()
                            .filter(acl -> !wanted.contains(acl) && created.contains(key(acl)))
                            .toList(),
                    created.stream().filter(key -> !keys.contains(key)).toList());
        }
    }

    /** Why the copies of the last round reach further than the mirrors, or less far than the clients may need. */
    Optional<String> warning() {
        return warning;
    }

    void sync(Link link, LinkAdmin source, LinkAdmin target, Collection<MirrorTopic> mirrors) {
        acls(link, target, "this cluster").ifPresent(present -> {
            // A note exists before its ACL and after it, so one of the two readings has it.
            Map<String, String> origins = origins(source);
            acls(link, source, "the source").ifPresent(originals -> {
                origins.putAll(origins(source));
                String here = target.clusterId();
                // A copy of this cluster's own ACL would bring that ACL back after it is revoked.
                originals.removeIf(acl -> here.equals(origins.get(key(acl))));
                Set<AclBinding> wanted = wanted(link, source, target, mirrors, originals, present);
                Plan plan =
                        Plan.of(wanted, present, Notes.ACL.read(link).keySet()).sparing(failedOver(link, mirrors));
                if (wanted.size() > MAX_NARROWED && wanted.size() > originals.size()) {
                    apply(link, target, plan.revocations(), origins);
                    throw new KafkaException("narrowing would make more than " + MAX_NARROWED
                            + " ACLs, so none is added: set acl.scope=prefixes or all, or limit acl.principals");
                }
                apply(link, target, plan, origins);
                Set<String> forgotten = Set.copyOf(plan.forget());
                setOrigins(
                        link,
                        target,
                        key -> forgotten.contains(key) ? null : origins.getOrDefault(key, link.sourceId()));
            });
        });
    }

    /** Once no mirror is left, this cluster's clients depend on the copies. A link in the other direction must copy them like originals. */
    void adopt(Link link, LinkAdmin target) {
        if (!Notes.ACL.read(link).isEmpty()) {
            String here = target.clusterId();
            setOrigins(link, target, key -> here);
        }
    }

    /** Rewrites the notes whose origin has changed. Null leaves a note alone. */
    private static void setOrigins(Link link, LinkAdmin target, Function<String, @Nullable String> origin) {
        Map<String, String> changed = new HashMap<>();
        Notes.ACL
                .read(link)
                .forEach((key, stored) -> Optional.ofNullable(origin.apply(key))
                        .filter(now -> !now.equals(stored.isEmpty() ? link.sourceId() : stored))
                        .ifPresent(now -> changed.put(key, now)));
        Notes.ACL.put(target, link.name(), changed.keySet(), key -> changed.getOrDefault(key, ""));
    }

    /** For each ACL that a link of the source created there, the cluster that it comes from. */
    private Map<String, String> origins(LinkAdmin source) {
        Map<String, String> origins = new HashMap<>();
        try {
            for (String name : sourceHasLinks ? source.links().keySet() : Set.<String>of()) {
                Link theirs = source.link(name);
                Notes.ACL
                        .read(theirs)
                        .forEach((key, origin) -> origins.put(key, origin.isEmpty() ? theirs.sourceId() : origin));
            }
        } catch (KafkaException e) {
            if (!LinkAdmin.isUnsupported(e)) {
                throw e;
            }
            // Apache Kafka logs each such request.
            sourceHasLinks = !(e instanceof InvalidTopicException);
        }
        return origins;
    }

    private Set<AclBinding> wanted(
            Link link,
            LinkAdmin source,
            LinkAdmin target,
            Collection<MirrorTopic> mirrors,
            Set<AclBinding> originals,
            Set<AclBinding> present) {
        LinkSettings settings = link.settings();
        Set<String> topics = names(mirrors, true);
        originals.removeIf(acl -> !settings.selectsAcl(acl, topics));
        AclScope scope = settings.aclScope().orElse(AclScope.ALL);
        Set<ResourcePattern> names = new HashSet<>();
        topics.forEach(topic -> names.add(new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL)));
        if (originals.stream().map(AclBinding::pattern).anyMatch(wide -> isGroup(wide) && scope.narrows(wide))) {
            groups(link, source, target, topics, present)
                    .forEach(group -> names.add(new ResourcePattern(ResourceType.GROUP, group, PatternType.LITERAL)));
        }
        warning = warning(settings.aclScope(), originals);
        Set<AclBinding> wanted = scope.copies(originals, names);
        wanted.addAll(narrowedDenials(wanted, present, topics, failedOver(link, mirrors)));
        return wanted;
    }

    /** The groups that read the mirrors at the source, and those that did and still exist here. */
    private static Set<String> groups(
            Link link, LinkAdmin source, LinkAdmin target, Set<String> topics, Set<AclBinding> present) {
        Set<String> created = Notes.ACL.read(link).keySet();
        Set<String> groups = present.stream()
                .filter(acl -> isGroup(acl.pattern()) && created.contains(key(acl)))
                .filter(acl -> acl.pattern().patternType() == PatternType.LITERAL)
                .map(acl -> acl.pattern().name())
                .collect(Collectors.toSet());
        // A coordinator that does not answer must not hold up revocations. The sync of offsets reports it.
        var here = target.admin().listGroups();
        if (result(here.errors()).isEmpty()) {
            groups.retainAll(GroupSync.consumerGroups(result(here.valid())).collect(Collectors.toSet()));
        }
        LinkSettings settings = link.settings();
        List<String> candidates = GroupSync.consumerGroups(
                        result(source.admin().listGroups().valid()))
                .filter(settings::selectsGroup)
                .toList();
        GroupSync.committed(source, candidates).values().forEach((group, offsets) -> {
            if (offsets.keySet().stream().anyMatch(partition -> topics.contains(partition.topic()))) {
                groups.add(group);
            }
        });
        groups.removeIf(group -> !settings.selectsGroup(group) || group.equals(ResourcePattern.WILDCARD_RESOURCE));
        return groups;
    }

    private static boolean isGroup(ResourcePattern pattern) {
        return pattern.resourceType() == ResourceType.GROUP;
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

    /** Forgets that the link created the ACLs that cover these topics, so that it never deletes them. */
    void disown(Link link, LinkAdmin target, Set<String> topics) {
        if (topics.isEmpty()) {
            return;
        }
        Set<String> created = Notes.ACL.read(link).keySet();
        if (!created.isEmpty()) {
            acls(link, target, "this cluster")
                    .ifPresent(present -> Notes.ACL.remove(target, link.name(), covering(present, created, topics)));
        }
    }

    /** The keys of the created ACLs that cover one of the topics. */
    static List<String> covering(Set<AclBinding> present, Set<String> created, Set<String> topics) {
        return present.stream()
                .filter(acl -> LinkSettings.covers(acl.pattern(), topics))
                .map(AclSync::key)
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

    /** A note is written before its ACL and removed after it, so that a crash leaves no ACL without one. */
    private static void apply(Link link, LinkAdmin target, Plan plan, Map<String, String> origins) {
        Notes.ACL.put(
                target,
                link.name(),
                plan.create().stream().map(AclSync::key).toList(),
                key -> origins.getOrDefault(key, link.sourceId()));
        if (!plan.create().isEmpty()) {
            result(target.admin().createAcls(plan.create()).all());
        }
        if (!plan.delete().isEmpty()) {
            result(target.admin()
                    .deleteAcls(plan.delete().stream().map(AclBinding::toFilter).toList())
                    .all());
        }
        Notes.ACL.remove(target, link.name(), plan.forget());
    }

    private Optional<Set<AclBinding>> acls(Link link, LinkAdmin cluster, String which) {
        try {
            return Optional.of(new HashSet<>(
                    result(cluster.admin().describeAcls(AclBindingFilter.ANY).values())));
        } catch (SecurityDisabledException | UnsupportedVersionException e) {
            if (!toldNoAuthorizer) {
                LOG.info("Link {} copies no ACLs: {} has no authorizer", link.name(), which);
            }
            toldNoAuthorizer = true;
            return Optional.empty();
        } catch (AuthorizationException e) {
            throw new KafkaException(
                    which + " does not show its ACLs: allow DESCRIBE on the cluster, or set acl.sync.enable=false", e);
        }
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
