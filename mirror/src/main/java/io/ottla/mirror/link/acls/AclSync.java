package io.ottla.mirror.link.acls;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.mirror.link.admin.Link;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.mirror.link.admin.MirrorTopic;
import io.ottla.mirror.link.admin.Notes;
import io.ottla.mirror.link.groups.GroupKinds;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies the source's ACLs, and deletes those that the link created and the source no longer has. */
public final class AclSync {
    private static final Logger LOG = LoggerFactory.getLogger(AclSync.class);

    private static final String CLOSED_REGISTRY =
            "no ACL grants a right on a subject, so this cluster's registry will refuse the clients:"
                    + " give them a login for it, and rights on the topic 'subject:*' or on single subjects";

    private boolean toldNoAuthorizer;
    private final Map<String, String> warnings = new HashMap<>();

    /** By subject, why the copies of the last round reach further than the mirrors, or less far than the clients may need. */
    public Map<String, String> warnings() {
        return warnings;
    }

    /** Tells the ACLs that this link has created. */
    public static Predicate<AclBinding> copiesOf(Link link) {
        Set<String> created = Notes.ACL.read(link).keySet();
        return acl -> created.contains(AclPlan.key(acl));
    }

    public void sync(Link link, LinkAdmin source, LinkAdmin target, Collection<MirrorTopic> mirrors) {
        acls(link, target, "this cluster").ifPresent(present -> {
            // A note exists before its ACL and after it, so one of the two readings has it.
            boolean fromOttla = source.isOttla();
            Map<String, String> origins = origins(source, fromOttla);
            acls(link, source, "the source").ifPresent(atSource -> {
                origins.putAll(origins(source, fromOttla));
                Set<AclBinding> originals =
                        AclChoice.withoutReturns(link, atSource, origins, target.clusterId(), present);
                AclChoice choice = new AclChoice(link, mirrors, originals, present);
                AclPlan plan = choice.plan(choice.needsGroups() ? groups(link, source, target, choice) : Set.of());
                warnings.clear();
                choice.warning().ifPresent(text -> warnings.put("acls", text));
                // The registry beside Apache Kafka keeps its users' rights elsewhere.
                if (!fromOttla
                        && choice.lacksSubjectAcls()
                        && !Boolean.parseBoolean(target.brokerSettings().get("allow.everyone.if.no.acl.found"))) {
                    warnings.put("registry", CLOSED_REGISTRY);
                }
                apply(link, target, plan, origins);
                if (plan.obstacle().isPresent()) {
                    throw new KafkaException(plan.obstacle().get());
                }
                Set<String> forgotten = Set.copyOf(plan.forget());
                setOrigins(
                        link,
                        target,
                        key -> forgotten.contains(key) ? null : origins.getOrDefault(key, link.sourceId()));
            });
        });
    }

    /** Once no mirror is left, this cluster's clients depend on the copies. A link in the other direction must copy them like originals. */
    public void adopt(Link link, LinkAdmin target) {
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
    private static Map<String, String> origins(LinkAdmin source, boolean sourceHasLinks) {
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
        }
        return origins;
    }

    private static Set<String> groups(Link link, LinkAdmin source, LinkAdmin target, AclChoice choice) {
        var listed = target.admin().listGroups();
        Optional<Set<String>> here = result(listed.errors()).isEmpty()
                ? Optional.of(GroupKinds.names(result(listed.valid())).collect(Collectors.toSet()))
                : Optional.empty();
        var all = result(source.admin().listGroups().valid());
        List<String> atSource =
                GroupKinds.names(all).filter(link.settings()::selectsGroup).toList();
        return choice.groups(here, GroupKinds.of(all).committed(source, atSource));
    }

    /** Forgets that the link created the ACLs that cover these topics, so that it never deletes them. */
    public void disown(Link link, LinkAdmin target, Set<String> topics) {
        if (topics.isEmpty()) {
            return;
        }
        Set<String> created = Notes.ACL.read(link).keySet();
        if (!created.isEmpty()) {
            acls(link, target, "this cluster")
                    .ifPresent(present ->
                            Notes.ACL.remove(target, link.name(), AclChoice.covering(present, created, topics)));
        }
    }

    /** A note is written before its ACL and removed after it, so that a crash leaves no ACL without one. */
    private static void apply(Link link, LinkAdmin target, AclPlan plan, Map<String, String> origins) {
        Notes.ACL.put(
                target,
                link.name(),
                plan.create().stream().map(AclPlan::key).toList(),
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
}
