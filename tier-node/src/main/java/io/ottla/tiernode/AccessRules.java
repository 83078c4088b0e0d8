package io.ottla.tiernode;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.tier.saved.SavedStates;
import io.ottla.tier.saved.StateIndex;
import io.ottla.tier.saved.StatePart;
import io.ottla.tier.saved.StateWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** Saves and restores quotas and ACLs. A restore adds to those that the cluster has, and changes none. Blocks. */
record AccessRules(Admin admin) {
    private static final int AT_ONCE = 1_000;

    void save(StateWriter writer) throws IOException {
        for (var quota : quotas().entrySet()) {
            List<StatePart.QuotaName> entity = quota.getKey().entries().entrySet().stream()
                    .map(one -> new StatePart.QuotaName(one.getKey(), Optional.ofNullable(one.getValue())))
                    .toList();
            writer.add(new StatePart.Quota(entity, quota.getValue()));
        }
        for (AclBinding acl : acls().orElse(List.of())) {
            writer.add(new StatePart.Acl(
                    acl.pattern().resourceType().code(),
                    acl.pattern().name(),
                    acl.pattern().patternType().code(),
                    acl.entry().principal(),
                    acl.entry().host(),
                    acl.entry().operation().code(),
                    acl.entry().permissionType().code()));
        }
    }

    private Map<ClientQuotaEntity, Map<String, Double>> quotas() {
        return result(admin.describeClientQuotas(ClientQuotaFilter.all()).entities());
    }

    /** Empty if the cluster has no authorizer. */
    private Optional<Collection<AclBinding>> acls() {
        try {
            return Optional.of(result(admin.describeAcls(AclBindingFilter.ANY).values()));
        } catch (SecurityDisabledException off) {
            return Optional.empty();
        }
    }

    void restoreQuotas(Job job, SavedStates states, StateIndex index) throws IOException {
        List<ClientQuotaAlteration> saved = new ArrayList<>();
        states.visit(
                index, StateIndex.Kind.QUOTAS, part -> part.quotas().forEach(quota -> saved.add(alteration(quota))));
        Set<ClientQuotaEntity> here = quotas().keySet();
        add(
                job,
                "quota",
                saved,
                one -> here.contains(one.entity()),
                some -> admin.alterClientQuotas(some).values());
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

    /** Denials go first, so that a restore that ends halfway grants nobody more than the old cluster did. */
    void restoreAcls(Job job, SavedStates states, StateIndex index) throws IOException {
        List<AclBinding> saved = new ArrayList<>();
        states.visit(index, StateIndex.Kind.ACLS, part -> part.acls().forEach(acl -> saved.add(binding(acl))));
        saved.sort(Comparator.comparing(acl -> acl.entry().permissionType() != AclPermissionType.DENY));
        Optional<Set<AclBinding>> here = acls().map(Set::copyOf);
        if (here.isPresent()) {
            add(
                    job,
                    "ACL",
                    saved,
                    here.get()::contains,
                    some -> admin.createAcls(some).values());
        } else if (!saved.isEmpty()) {
            job.fail(
                    "ACLs",
                    "",
                    "this cluster has no authorizer for " + Job.count(saved.size(), "ACL")
                            + "; set authorizer.class.name, then run the command again");
        }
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

    private static <T> void add(
            Job job,
            String noun,
            List<T> saved,
            Predicate<T> isHere,
            Function<List<T>, Map<?, KafkaFuture<Void>>> send) {
        List<T> missing = saved.stream().filter(isHere.negate()).toList();
        int added = missing.size();
        for (int from = 0; job.executes && from < missing.size(); from += AT_ONCE) {
            for (var answer : send.apply(missing.subList(from, Math.min(missing.size(), from + AT_ONCE)))
                    .entrySet()) {
                try {
                    result(answer.getValue());
                } catch (KafkaException refusal) {
                    added--;
                    job.fail(noun, answer.getKey().toString(), TierContext.reason(refusal));
                }
            }
        }
        if (added > 0) {
            job.changed(noun + "s", "", Job.count(added, noun));
        }
        if (missing.size() < saved.size()) {
            job.skip(noun + "s", "", "this cluster has " + (saved.size() - missing.size()) + " of them already");
        }
    }
}
