package io.ottla.protocol.api.security;

import static io.ottla.protocol.api.security.SecurityRequests.require;

import io.ottla.actors.metadata.security.QuotaEntity;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.protocol.api.IpLiterals;
import io.ottla.protocol.api.Repeated;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntityData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.OpData;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/** Validates the entries of an AlterClientQuotas request and turns them into events. */
final class QuotaAlterations {
    private static final Set<String> IP_KEYS = Set.of("connection_creation_rate");
    private static final Set<String> BYTE_RATE_KEYS = Set.of("producer_byte_rate", "consumer_byte_rate");
    private static final Set<String> FRACTIONAL_KEYS = Set.of("request_percentage", "controller_mutation_rate");
    private static final double ROUNDING_TOLERANCE = 1e-6;

    private QuotaAlterations() {}

    /** The events of one entry; throws INVALID_REQUEST if any part of it is not valid. */
    static List<SecurityEvent> events(EntryData entry) {
        QuotaEntity entity = entity(entry.entity());
        Set<String> repeated = Repeated.names(entry.ops(), OpData::key);
        require(repeated.isEmpty(), "Duplicate quota key " + String.join(", ", repeated));
        List<SecurityEvent> events = new ArrayList<>();
        for (OpData op : entry.ops()) {
            Optional<Double> value = op.remove() ? Optional.empty() : Optional.of(value(entity, op));
            events.add(new SecurityEvent.QuotaChanged(entity, op.key(), value));
        }
        return events;
    }

    private static QuotaEntity entity(List<EntityData> parts) {
        require(!parts.isEmpty(), "Invalid empty client quota entity");
        Map<String, Optional<String>> names = new HashMap<>();
        for (EntityData part : parts) {
            String type = part.entityType();
            String name = part.entityName();
            require(
                    ClientQuotaEntity.isValidEntityType(type),
                    "Unknown entity type '" + type + "': use user, client-id or ip");
            require(!names.containsKey(type), "The entity names " + type + " twice");
            require(name == null || !name.isEmpty(), "Empty " + type + " not supported");
            if (type.equals(ClientQuotaEntity.IP)) {
                require(
                        parts.size() == 1,
                        "Invalid quota entity combination: ip cannot be combined with user or client-id");
                require(name == null || IpLiterals.canonical(name).isPresent(), name + " is not a valid IP address");
            }
            names.put(type, Optional.ofNullable(name));
        }
        return new QuotaEntity(names);
    }

    private static double value(QuotaEntity entity, OpData op) {
        String key = op.key();
        double value = op.value();
        boolean ofIp = entity.names().containsKey(ClientQuotaEntity.IP);
        boolean fractional = FRACTIONAL_KEYS.contains(key);
        require(
                ofIp ? IP_KEYS.contains(key) : (fractional || BYTE_RATE_KEYS.contains(key)),
                "Invalid configuration key " + key);
        require(value > 0, "Quota " + key + " must be greater than 0");
        if (!fractional) {
            long max = ofIp ? Integer.MAX_VALUE : Long.MAX_VALUE;
            require(value <= (double) max, "Quota " + key + " must be at most " + max);
            require(value % 1 <= ROUNDING_TOLERANCE, key + " cannot be a fractional value.");
        }
        return value;
    }
}
