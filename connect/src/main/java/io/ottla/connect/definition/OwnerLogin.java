package io.ottla.connect.definition;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * The credentials of a connector's owner. The node passes them to the worker under reserved keys of the configuration.
 * They are never stored, and plugins do not get them. Both maps are empty for a connector without an owner.
 *
 * @param kafka the address and the security settings of Kafka clients
 * @param registry the settings with which converters log in at the node's registry
 */
public record OwnerLogin(Map<String, String> kafka, Map<String, String> registry) {
    /** The stored key with the signed owner. It reaches a worker only if the node could not verify it. */
    public static final String OWNER = "ottla.owner";

    private static final String KAFKA = OWNER + ".kafka.";
    private static final String REGISTRY = OWNER + ".registry.";
    private static final String BOOTSTRAP = "bootstrap.servers";
    static final String CONNECTION = "bootstrap\\.(servers|controllers)|(security|ssl|sasl)\\..*";
    private static final String CREDENTIALS =
            "sasl\\.jaas\\.config|sasl\\.oauthbearer\\.(client|assertion).*|ssl\\.key.*";

    /** The login in a configuration that the node has sent. */
    public static OwnerLogin of(Map<String, String> config) {
        if (config.containsKey(OWNER)) {
            throw new ConnectException("the connector's owner cannot be verified, because cluster certificates were"
                    + " switched on, the cluster's secret was replaced while no node ran Connect,"
                    + " or the configuration was changed outside this cluster's API;"
                    + " submit it again with PUT /connectors/NAME/config");
        }
        return new OwnerLogin(ConnectorKeys.below(config, KAFKA), ConnectorKeys.below(config, REGISTRY));
    }

    /** A modifiable copy of a configuration without the reserved keys. */
    public static Map<String, String> strip(Map<String, String> config) {
        Map<String, String> plain = new LinkedHashMap<>(config);
        plain.keySet().removeIf(key -> key.equals(OWNER) || key.startsWith(OWNER + "."));
        return plain;
    }

    /** Adds this login to a configuration for the worker. */
    public void addTo(Map<String, String> config) {
        kafka.forEach((key, value) -> config.put(KAFKA + key, value));
        registry.forEach((key, value) -> config.put(REGISTRY + key, value));
    }

    /**
     * Combines the worker's settings for a client with the connector's overrides. An owned connector that overrides the
     * connection must bring its own credentials: it could send the owner's elsewhere, or gain rights with the worker's.
     */
    public Map<String, String> client(Map<String, String> worker, Map<String, String> overrides) {
        Map<String, String> settings = new HashMap<>(worker);
        if (!kafka.isEmpty()) {
            if (overrides.keySet().stream().anyMatch(key -> key.matches(CONNECTION))) {
                settings.keySet().removeIf(key -> key.matches(CREDENTIALS));
            } else if (!worker.containsKey(BOOTSTRAP)) {
                settings.keySet().removeIf(key -> key.matches(CONNECTION));
                settings.putAll(kafka);
            }
        }
        settings.putAll(overrides);
        return settings;
    }

    /** Whether a client with these settings logs in as the owner, and therefore at the worker's cluster. */
    public boolean isUsedBy(Map<String, String> client) {
        return !kafka.isEmpty() && client.entrySet().containsAll(kafka.entrySet());
    }

    @Override
    public String toString() {
        return "[hidden]";
    }
}
