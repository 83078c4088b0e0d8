package io.ottla.connect.node;

import io.ottla.clients.ClusterClients;
import io.ottla.connect.definition.OwnerLogin;
import io.ottla.connect.state.Assignment;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Rights;
import io.ottla.web.peer.NodeKey;
import io.ottla.web.peer.WorkerPasswords;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Makes a connector act as the caller who last configured it. The stored configuration names that owner, signed with the
 * cluster's key. The node that runs the connector replaces the name with a login. Thread-safe.
 */
public final class ConnectorOwners {
    /** The owner once more, signed with the key of the backup. */
    private static final String IN_BACKUP = OwnerLogin.OWNER + ".backup";

    private final ClusterClients clients;
    private final Optional<NodeKey> backupKey;
    private final Supplier<NodeKey> key;
    private final boolean enabled;
    private final boolean usesNodeRegistry;

    ConnectorOwners(
            ConnectSettings settings, ClusterClients clients, Supplier<NodeKey> key, Optional<NodeKey> backupKey) {
        this.backupKey = backupKey;
        this.clients = clients;
        this.key = key;
        enabled = clients.actsForUsers() && settings.usesSecuredNode();
        usesNodeRegistry = settings.usesNodeRegistry();
    }

    /** The configuration to store. With ACLs on, it names the caller or another principal as the owner. */
    public Map<String, String> ownedBy(Rights caller, Optional<String> other, String name, Map<String, String> given) {
        Map<String, String> config = OwnerLogin.strip(given);
        if (enabled && caller.authority().enforcesAcls()) {
            return signed(other.orElse(caller.principal()), name, config);
        } else if (other.isPresent()) {
            throw HttpError.of(400, "Connectors have owners only with ACLs, and in the node's own cluster");
        }
        return config;
    }

    private Map<String, String> signed(String owner, String name, Map<String, String> given) {
        Map<String, String> config = OwnerLogin.strip(given);
        String content = signedContent(name, config);
        config.put(OwnerLogin.OWNER, key.get().signedName(owner, content));
        backupKey.ifPresent(present -> config.put(IN_BACKUP, present.signedName(owner, content)));
        return config;
    }

    /** The owner that this cluster has signed into the stored configuration, or the cluster that it was restored from. */
    public Optional<String> ownerOf(String name, Map<String, String> stored) {
        String content = signedContent(name, OwnerLogin.strip(stored));
        return Optional.ofNullable(stored.get(OwnerLogin.OWNER))
                .flatMap(signed -> key.get()
                        .verifiedName(signed, content)
                        .or(() -> backupKey.flatMap(
                                present -> present.verifiedName(stored.getOrDefault(IN_BACKUP, ""), content))));
    }

    /** Whether it has an owner that a restored cluster could not verify, because the backup got its key later. */
    boolean lacksProofForBackup(String name, Map<String, String> stored) {
        return backupKey.isPresent()
                && !stored.containsKey(IN_BACKUP)
                && ownerOf(name, stored).isPresent();
    }

    /** The stored configuration with its owner signed by the current keys; empty if it is so already, or has no valid owner. */
    Optional<Map<String, String>> signedAgain(String name, Map<String, String> stored) {
        return ownerOf(name, stored)
                .map(owner -> signed(owner, name, stored))
                .filter(config -> !stored.entrySet().containsAll(config.entrySet()));
    }

    /** Whether the stored configuration names an owner that this cluster has not signed, as one that a link has copied does. */
    public boolean hasForeignOwner(String name, Map<String, String> stored) {
        return enabled
                && stored.get(OwnerLogin.OWNER) != null
                && ownerOf(name, stored).isEmpty();
    }

    /** The configuration for a worker. An owner with a wrong signature stays in it, which fails the connector. */
    Map<String, String> withLogin(String name, Map<String, String> stored) {
        Map<String, String> config = OwnerLogin.strip(stored);
        if (enabled && stored.get(OwnerLogin.OWNER) != null) {
            ownerOf(name, stored)
                    .ifPresentOrElse(owner -> login(owner).addTo(config), () -> config.put(OwnerLogin.OWNER, ""));
        }
        return config;
    }

    /** The assignments for a worker. The tasks of a connector share one verification. */
    List<Assignment> withLogins(List<Assignment> assignments) {
        Map<List<Object>, Map<String, String>> configs = new HashMap<>();
        return assignments.stream()
                .map(one -> one.withConnectorConfig(configs.computeIfAbsent(
                        List.<Object>of(one.unit().connector(), one.version()),
                        _ -> withLogin(one.unit().connector(), one.connectorConfig()))))
                .toList();
    }

    private OwnerLogin login(String owner) {
        Map<String, String> kafka = new HashMap<>();
        clients.as(owner).connection().forEach((name, value) -> kafka.put(name, value.toString()));
        Map<String, String> registry = Map.of(
                "basic.auth.credentials.source",
                "USER_INFO",
                "basic.auth.user.info",
                WorkerPasswords.USER + ":" + WorkerPasswords.issue(owner));
        return new OwnerLogin(kafka, usesNodeRegistry ? registry : Map.of());
    }

    /** The signature fits no other connector and no other settings. Stored signatures depend on this format. */
    static String signedContent(String name, Map<String, String> config) {
        StringBuilder content = new StringBuilder("connector").append(withLength(name));
        new TreeMap<>(config).forEach((setting, value) -> {
            if (value != null) {
                content.append(withLength(setting)).append(withLength(value));
            }
        });
        return content.toString();
    }

    private static String withLength(String text) {
        return " " + text.length() + ":" + text;
    }
}
