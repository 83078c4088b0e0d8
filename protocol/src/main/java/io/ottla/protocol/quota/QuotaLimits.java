package io.ottla.protocol.quota;

import io.ottla.actors.metadata.security.QuotaEntity;
import io.ottla.protocol.api.IpLiterals;
import io.ottla.protocol.metrics.QuotaMetrics.Client;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/** The configured quotas, indexed to find the one that applies to a client or an address. Immutable. */
final class QuotaLimits {
    private static final int MAX_CLIENT_ID_CHARS = 200;

    /** How an entity refers to a user or a client id, from the most to the least specific. */
    private enum Match {
        NAME,
        DEFAULT,
        ABSENT
    }

    private record Part(Match match, String name) {
        static final Part DEFAULT = new Part(Match.DEFAULT, "");
        static final Part ABSENT = new Part(Match.ABSENT, "");

        static Part of(QuotaEntity entity, String type) {
            return entity.names()
                    .getOrDefault(type, Optional.empty())
                    .map(name -> new Part(Match.NAME, name))
                    .orElse(entity.names().containsKey(type) ? DEFAULT : ABSENT);
        }

        static List<Part> matching(String name) {
            return List.of(new Part(Match.NAME, name), DEFAULT, ABSENT);
        }
    }

    private record Entity(Part user, Part clientId) {}

    private final Map<String, Map<Entity, Double>> clientsByKey = new HashMap<>();
    private final Map<Part, Double> addresses = new HashMap<>();

    QuotaLimits(Map<QuotaEntity, ? extends Map<String, Double>> quotas) {
        quotas.forEach((entity, values) -> values.forEach((key, value) -> index(entity, key, value)));
    }

    private void index(QuotaEntity entity, String key, double value) {
        if (key.equals(QuotaType.CONNECTION.key())) {
            Part ip = Part.of(entity, ClientQuotaEntity.IP);
            addresses.put(new Part(ip.match(), canonical(ip.name())), value);
        } else {
            Part user = Part.of(entity, ClientQuotaEntity.USER);
            Part clientId = Part.of(entity, ClientQuotaEntity.CLIENT_ID);
            clientsByKey.computeIfAbsent(key, _ -> new HashMap<>()).put(new Entity(user, clientId), value);
        }
    }

    /** An IPv6 address has many spellings. */
    private static String canonical(String ip) {
        return IpLiterals.canonical(ip).orElse(ip);
    }

    boolean limitsClients() {
        return !clientsByKey.isEmpty();
    }

    /** The most specific quota of a type. The user takes precedence over the client id. */
    Optional<Limit> find(QuotaType type, String user, String clientId) {
        Map<Entity, Double> values = clientsByKey.get(type.key());
        if (values == null) {
            return Optional.empty();
        }
        for (Part userPart : Part.matching(user)) {
            for (Part clientPart : Part.matching(clientId)) {
                Double value = values.get(new Entity(userPart, clientPart));
                if (value != null) {
                    Client sharedBy = new Client(
                            type.key(),
                            userPart.match() == Match.ABSENT ? "" : user,
                            clientPart.match() == Match.ABSENT ? "" : shortened(clientId));
                    return Optional.of(new Limit(sharedBy, value));
                }
            }
        }
        return Optional.empty();
    }

    /** The connections per second that an address may open. */
    Optional<Double> connectionRate(InetAddress address) {
        return Optional.ofNullable(addresses.get(new Part(Match.NAME, address.getHostAddress())))
                .or(() -> Optional.ofNullable(addresses.get(Part.DEFAULT)));
    }

    /** A client id may have 32 KiB, which is too much to keep for each client. */
    private static String shortened(String clientId) {
        return clientId.length() <= MAX_CLIENT_ID_CHARS
                ? clientId
                : clientId.substring(0, MAX_CLIENT_ID_CHARS) + "~" + Integer.toHexString(clientId.hashCode());
    }
}
