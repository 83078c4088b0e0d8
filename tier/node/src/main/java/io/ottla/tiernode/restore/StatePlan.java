package io.ottla.tiernode.restore;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.Links;
import io.ottla.tier.saved.StatePart;
import io.ottla.tier.work.BackupSettings;
import io.ottla.tiernode.job.Action;
import io.ottla.tiernode.job.Job;
import io.ottla.tiernode.job.Plan;
import io.ottla.tiernode.job.TierContext;
import io.ottla.tiernode.save.SavedSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** Plans the return of settings, quotas, ACLs, users and links. It adds to what the cluster has, and changes nothing. Pure. */
record StatePlan(Survey.Here here, Survey.State state, Plan plan) {
    private static final ConfigResource ALL_BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");
    private static final int NOTES_AT_ONCE = 100;
    private static final int RULES_AT_ONCE = 1_000;

    private Map<ConfigResource, Map<String, String>> byResource(boolean ofLinks) {
        Map<ConfigResource, Map<String, String>> all = new TreeMap<>(Comparator.comparing(ConfigResource::toString));
        state.settings().stream()
                .flatMap(saved -> saved.settings().stream())
                .filter(one -> SavedSettings.link(one.resource()).isPresent() == ofLinks)
                .forEach(one -> all.computeIfAbsent(one.resource(), first -> new TreeMap<>())
                        .put(one.name(), one.value()));
        return all;
    }

    /** The settings of single brokers name their machines, so the plan only lists them. */
    void settings() {
        byResource(false).forEach((resource, values) -> {
            values.keySet().removeAll(here.image().config(resource).keySet());
            if (values.isEmpty()) {
                return;
            }
            String names = String.join(", ", values.keySet());
            if (resource.type() == ConfigResource.Type.BROKER && !resource.equals(ALL_BROKERS)) {
                plan.skip(
                        "settings",
                        "of broker " + resource.name(),
                        "set them again if they fit the new machine: " + names);
            } else {
                plan.restore(
                        "settings",
                        resource.equals(ALL_BROKERS) ? "of all brokers" : "of the client metrics " + resource.name(),
                        names,
                        new Action.Configure(resource, values));
            }
        });
    }

    /** Lists the topics that had no copy, and names the Connect clusters among their users. */
    void tellWhatIsLost() {
        for (String name : state.uncopied()) {
            if (!state.hadBackup() || !BackupSettings.isState(name)) {
                plan.skip(
                        "topic",
                        name,
                        "it was not " + (state.hadBackup() ? "backed up" : "tiered") + ", so the store has none of it");
            }
            String stem = name.replaceFirst("-configs$", "");
            if (name.endsWith("-configs")
                    && state.uncopied().containsAll(List.of(stem + "-offsets", stem + "-status"))) {
                plan.note(
                        "connect",
                        stem,
                        "its connectors and their source offsets are lost. Create them again; sources then begin anew, and sinks at their groups' offsets");
            }
        }
        if (state.hadBackup() && !here.backup().enabled()) {
            plan.note(
                    "cluster",
                    "",
                    "it had a backup, and this cluster has none: set ottla.backup.enable=true, unless this is a drill");
        }
        plan.note(
                "state",
                "",
                state.hadBackup()
                        ? "delegation tokens are never saved"
                        : "users, tokens, links, and the settings of brokers are never saved without a backup");
    }

    /** A link creates the mirrors that it misses, so it must come after the topics. */
    void accessAndLinks() {
        add(
                "quota",
                state.savedQuotas().stream().map(StatePlan::alteration).toList(),
                one -> state.quotas().contains(one.entity()),
                (admin, some) -> admin.alterClientQuotas(some).values());
        // Denials go first, so that a restore that ends halfway grants nobody more than the old cluster did.
        List<AclBinding> acls = state.savedAcls().stream()
                .map(StatePlan::binding)
                .sorted(Comparator.comparing(acl -> acl.entry().permissionType() != AclPermissionType.DENY))
                .toList();
        if (state.acls().isPresent()) {
            add(
                    "ACL",
                    acls,
                    state.acls().get()::contains,
                    (admin, some) -> admin.createAcls(some).values());
        } else if (!acls.isEmpty()) {
            plan.fail(
                    "ACLs",
                    "",
                    "this cluster has no authorizer for " + Job.count(acls.size(), "ACL")
                            + "; set authorizer.class.name, then run the command again");
        }
        state.settings().ifPresent(saved -> users(saved.users()));
        byResource(true).forEach(this::link);
    }

    private static ClientQuotaAlteration alteration(StatePart.Quota quota) {
        Map<String, @Nullable String> entity = new HashMap<>();
        quota.entity().forEach(part -> entity.put(part.type(), part.name().orElse(null)));
        return new ClientQuotaAlteration(
                new ClientQuotaEntity(entity),
                quota.values().entrySet().stream()
                        .map(one -> new ClientQuotaAlteration.Op(one.getKey(), one.getValue()))
                        .toList());
    }

    private static AclBinding binding(StatePart.Acl acl) {
        return new AclBinding(
                new ResourcePattern(
                        ResourceType.fromCode((byte) acl.resourceType()), acl.resource(), PatternType.fromCode((byte)
                                acl.patternType())),
                new AccessControlEntry(
                        acl.principal(),
                        acl.host(),
                        AclOperation.fromCode((byte) acl.operation()),
                        AclPermissionType.fromCode((byte) acl.permission())));
    }

    private <T> void add(
            String noun,
            List<T> saved,
            Predicate<T> isHere,
            BiFunction<Admin, List<T>, Map<?, KafkaFuture<Void>>> send) {
        List<T> missing = saved.stream().filter(isHere.negate()).toList();
        if (!missing.isEmpty()) {
            plan.restore(noun + "s", "", Job.count(missing.size(), noun), on -> {
                for (int from = 0; from < missing.size(); from += RULES_AT_ONCE) {
                    for (var answer : send.apply(
                                    on.admin(), missing.subList(from, Math.min(missing.size(), from + RULES_AT_ONCE)))
                            .entrySet()) {
                        try {
                            result(answer.getValue());
                        } catch (KafkaException refusal) {
                            on.job().fail(noun, answer.getKey().toString(), TierContext.reason(refusal));
                        }
                    }
                }
                if (on.job().hasFailed(noun)) {
                    throw new KafkaException("all but those above are restored");
                }
            });
        }
        if (missing.size() < saved.size()) {
            plan.skip(noun + "s", "", "this cluster has " + (saved.size() - missing.size()) + " of them already");
        }
    }

    private void users(List<StatePart.User> saved) {
        Set<String> present = here.image().security().users().keySet();
        List<StatePart.User> missing =
                saved.stream().filter(user -> !present.contains(user.name())).toList();
        if (!missing.isEmpty()) {
            plan.restore(
                    "users",
                    "",
                    Job.count(
                            missing.stream()
                                    .map(StatePart.User::name)
                                    .distinct()
                                    .count(),
                            "user"),
                    missing.stream()
                            .map(user -> new Action.Ask(
                                    new TierChange.RestoreUser(user.name(), user.mechanism(), user.keys())))
                            .toArray(Action[]::new));
        }
        List<String> kept = saved.stream()
                .map(StatePart.User::name)
                .filter(present::contains)
                .distinct()
                .sorted()
                .toList();
        if (!kept.isEmpty()) {
            plan.skip("users", "", "these keep the passwords that they have here: " + String.join(", ", kept));
        }
    }

    private void link(ConfigResource resource, Map<String, String> values) {
        String name = SavedSettings.link(resource).orElseThrow();
        if (!here.image().config(resource).isEmpty()) {
            plan.skip("link", name, "this cluster has a link of that name");
            return;
        }
        // Notes may be many, and the link needs none of them to begin.
        List<String> names = values.keySet().stream()
                .sorted(Comparator.comparing(one -> one.startsWith("keeper.")))
                .toList();
        List<Action> changes = new ArrayList<>();
        for (int from = 0; from < names.size(); from += NOTES_AT_ONCE) {
            Map<String, String> some = new HashMap<>(Map.of(Links.ACTION, from == 0 ? "create" : "update"));
            some.putAll(Links.endedSearch());
            names.stream().skip(from).limit(NOTES_AT_ONCE).forEach(one -> some.put(one, values.get(one)));
            Action change = new Action.Configure(resource, some);
            // An update of a link that is only planned cannot be validated.
            changes.add(from == 0 ? change : on -> change.apply(on));
        }
        plan.restore(
                "link",
                name,
                "it copies nothing until 'ottla mirror link resume " + name + " --all'",
                changes.toArray(Action[]::new));
    }
}
