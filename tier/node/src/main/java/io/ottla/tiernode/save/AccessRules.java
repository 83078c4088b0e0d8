package io.ottla.tiernode.save;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.tier.saved.StatePart;
import io.ottla.tier.saved.StateWriter;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/** The quotas and ACLs of the cluster. Blocks. */
public record AccessRules(Admin admin) {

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

    public Map<ClientQuotaEntity, Map<String, Double>> quotas() {
        return result(admin.describeClientQuotas(ClientQuotaFilter.all()).entities());
    }

    /** Empty if the cluster has no authorizer. */
    public Optional<Collection<AclBinding>> acls() {
        try {
            return Optional.of(result(admin.describeAcls(AclBindingFilter.ANY).values()));
        } catch (SecurityDisabledException off) {
            return Optional.empty();
        }
    }
}
