package io.ottla.admin.access;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.admin.InvalidChoiceException;
import io.ottla.admin.Units;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/** Lists and changes client quotas. In an entity, a null name marks a default. */
public final class Quotas {
    private final Admin admin;

    /** One quota of one entity. */
    public record Quota(Map<String, String> entity, String quota, double value) {}

    /** Acts with this client's rights. */
    public Quotas(Admin admin) {
        this.admin = admin;
    }

    /** All quotas, by entity and name. */
    public List<Quota> list() {
        List<Quota> quotas = new ArrayList<>();
        result(admin.describeClientQuotas(ClientQuotaFilter.all()).entities())
                .forEach((entity, values) ->
                        values.forEach((name, value) -> quotas.add(new Quota(entity.entries(), name, value))));
        quotas.sort(
                Comparator.comparing((Quota quota) -> describe(quota.entity())).thenComparing(Quota::quota));
        return quotas;
    }

    /** Makes the changes. One without a value deletes its quota. */
    public void alter(ClientQuotaEntity entity, List<ClientQuotaAlteration.Op> changes) {
        result(admin.alterClientQuotas(List.of(new ClientQuotaAlteration(entity, changes)))
                .all());
    }

    /** An entity as {@code user=alice,client-id=<default>}. */
    public static String describe(Map<String, String> entity) {
        return entity.keySet().stream()
                .sorted(Comparator.reverseOrder())
                .map(type -> type + "=" + Objects.requireNonNullElse(entity.get(type), "<default>"))
                .collect(Collectors.joining(","));
    }

    /** A value without an exponent or needless zeros. */
    public static String text(double value) {
        return Double.isFinite(value)
                ? BigDecimal.valueOf(value).stripTrailingZeros().toPlainString()
                : Double.toString(value);
    }

    /** The value of a quota. A rate of bytes may have a unit, such as {@code 10MiB}. */
    public static double value(String quota, String text) {
        try {
            return new BigDecimal(text.strip()).doubleValue();
        } catch (NumberFormatException e) {
            if (quota.endsWith("_byte_rate")) {
                return (double) Units.bytes(quota, text);
            }
            throw new InvalidChoiceException(quota + ": '" + text + "' is not a number; write it without a unit");
        }
    }
}
