package io.ottla.connect.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.connect.definition.OwnerLogin;
import io.ottla.connect.state.ConfigRecords;
import io.ottla.connect.state.Entry;
import io.ottla.connect.state.StoredConnector;
import io.ottla.web.peer.NodeKey;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Signs what the API and the connectors store in the config topic, with the cluster's secret. Others may be able to write that topic, and
 * a connector can read the node's files (safety rule S3). Thread-safe.
 */
public final class ConfigSignatures {
    private static final String SIGNATURE = OwnerLogin.OWNER + ".signature";
    private static final String USER = OwnerLogin.OWNER + ".user";
    private static final String USER_TYPE = "User:";
    private static final String PURPOSE = "connect config topic";

    private final ConnectorOwners owners;
    private final Supplier<NodeKey> key;
    private final Predicate<String> hasUser;

    ConfigSignatures(ConnectorOwners owners, Supplier<NodeKey> key, Predicate<String> hasUser) {
        this.owners = owners;
        this.key = key;
        this.hasUser = hasUser;
    }

    /** The configuration to store. It names its submitter if that is one of the cluster's users, who may be deleted. */
    public Map<String, String> submitted(String principal, String name, Map<String, String> config) {
        return signed(name, by(Optional.of(principal), config));
    }

    private Map<String, String> by(Optional<String> principal, Map<String, String> config) {
        Map<String, String> named = new LinkedHashMap<>(config);
        named.remove(USER);
        principal
                .filter(text -> text.startsWith(USER_TYPE))
                .map(text -> text.substring(USER_TYPE.length()))
                .filter(hasUser)
                .ifPresent(user -> named.put(USER, user));
        return named;
    }

    /** The user who has submitted the configuration, if that user was deleted since. */
    Optional<String> deletedUser(Map<String, String> config) {
        return Optional.ofNullable(config.get(USER)).filter(hasUser.negate());
    }

    /** The records of the tasks that a version of the connector has generated. Empty if they are outdated or already stored. */
    List<Entry> generated(StoredConnector connector, long version, List<Map<String, String>> tasks) {
        return ConfigRecords.tasks(
                connector, version, tasks, sign(content(connector.name(), connector.config(), tasks)));
    }

    boolean lacksProofForBackup(StoredConnector connector) {
        return owners.lacksProofForBackup(connector.name(), connector.config())
                && isSigned(connector.name(), connector.config());
    }

    boolean isSigned(String name, Map<String, String> config) {
        return verifies(config.getOrDefault(SIGNATURE, ""), content(name, config));
    }

    boolean areSigned(String name, StoredConnector.Tasks tasks) {
        return tasks.configs().isEmpty()
                || verifies(tasks.signature(), content(name, tasks.connectorConfig(), tasks.configs()));
    }

    /**
     * The records that sign a connector and its tasks with the current secret. Empty if they need none.
     *
     * @param takesOver whether what has no valid signature gets one too
     */
    List<Entry> signedAgain(StoredConnector connector, boolean takesOver) {
        String name = connector.name();
        StoredConnector.Tasks tasks = connector.tasks();
        Map<String, String> ofTasks = signedAgain(name, tasks.connectorConfig(), takesOver);
        String signature =
                takesOver || areSigned(name, tasks) ? sign(content(name, ofTasks, tasks.configs())) : tasks.signature();
        return ConfigRecords.signedAgain(
                connector,
                signedAgain(name, connector.config(), takesOver),
                new StoredConnector.Tasks(tasks.version(), ofTasks, tasks.configs(), signature));
    }

    private Map<String, String> signedAgain(String name, Map<String, String> stored, boolean takesOver) {
        Map<String, String> config = new LinkedHashMap<>(stored);
        owners.signedAgain(name, stored).ifPresent(config::putAll);
        if (isSigned(name, stored)) {
            return signed(name, config);
        }
        return takesOver ? signed(name, by(owners.ownerOf(name, stored), config)) : config;
    }

    private Map<String, String> signed(String name, Map<String, String> config) {
        Map<String, String> signed = new LinkedHashMap<>(config);
        signed.put(SIGNATURE, sign(content(name, config)));
        return signed;
    }

    private String sign(byte[][] content) {
        return Base64.getEncoder().encodeToString(key.get().seal(PURPOSE, content));
    }

    private boolean verifies(String signature, byte[][] content) {
        return signature != null
                && signature.matches("[A-Za-z0-9+/]{43}=")
                && key.get().hasSealed(Base64.getDecoder().decode(signature), PURPOSE, content);
    }

    private static byte[][] content(String name, Map<String, String> config) {
        return content(name, config, List.of());
    }

    /** Stored signatures depend on this format. */
    private static byte[][] content(String name, Map<String, String> config, List<Map<String, String>> tasks) {
        Map<String, String> covered = new HashMap<>(config);
        covered.remove(SIGNATURE);
        return Stream.concat(Stream.of(covered), tasks.stream())
                .map(settings -> ConnectorOwners.signedContent(name, settings).getBytes(UTF_8))
                .toArray(byte[][]::new);
    }
}
