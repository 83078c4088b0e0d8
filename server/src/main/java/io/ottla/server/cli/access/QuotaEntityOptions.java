package io.ottla.server.cli.access;

import io.ottla.server.cli.command.UsageError;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that name whom a quota applies to. */
final class QuotaEntityOptions {
    @Option(names = "--user", paramLabel = "NAME", description = "A user.")
    private @Nullable String user;

    @Option(names = "--default-user", description = "Each user without a quota of their own.")
    private boolean defaultUser;

    @Option(names = "--client-id", paramLabel = "ID", description = "A client id.")
    private @Nullable String clientId;

    @Option(names = "--default-client-id", description = "Each client id without a quota of its own.")
    private boolean defaultClientId;

    @Option(names = "--ip", paramLabel = "IP", description = "An IP address.")
    private @Nullable String ip;

    @Option(names = "--default-ip", description = "Each address without a quota of its own.")
    private boolean defaultIp;

    /** The entity to change. */
    ClientQuotaEntity required() {
        ClientQuotaEntity entity = given();
        if (entity.entries().isEmpty()) {
            throw new UsageError("name whom the quota applies to: --user, --client-id, --ip or a --default-... option");
        }
        return entity;
    }

    /** The given parts, which may be none. Kafka's API marks a default with a null name. */
    ClientQuotaEntity given() {
        Map<String, String> parts = new HashMap<>();
        add(parts, ClientQuotaEntity.USER, user == null ? null : user.replaceFirst("^User:", ""), defaultUser);
        add(parts, ClientQuotaEntity.CLIENT_ID, clientId, defaultClientId);
        add(parts, ClientQuotaEntity.IP, ip, defaultIp);
        if (parts.size() > 1 && parts.containsKey(ClientQuotaEntity.IP)) {
            throw new UsageError("a quota of an address cannot also name a user or a client id");
        }
        return new ClientQuotaEntity(parts);
    }

    private static void add(Map<String, String> parts, String type, @Nullable String name, boolean isDefault) {
        if (name != null && isDefault) {
            throw new UsageError("give either --" + type + " or --default-" + type);
        }
        if (name != null || isDefault) {
            parts.put(type, name);
        }
    }
}
