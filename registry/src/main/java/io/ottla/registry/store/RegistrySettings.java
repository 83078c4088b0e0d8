package io.ottla.registry.store;

import io.ottla.clients.ClusterClients;
import java.time.Duration;

/**
 * How the registry reaches its log.
 *
 * @param clients creates the Kafka clients
 * @param topic the log
 * @param replicas how many copies of it there should be; fewer where there are fewer brokers
 * @param timeout how long a request may take before it is given up
 * @param schemaLimit the longest schema, in characters
 */
public record RegistrySettings(ClusterClients clients, String topic, int replicas, Duration timeout, int schemaLimit) {
    /** The topic that existing tools look for. */
    public static final String TOPIC = "_schemas";
    /** The default replication factor. */
    public static final int REPLICAS = 3;
    /** The default timeout. */
    public static final int TIMEOUT_MS = 20_000;

    /** The usual ones, for a cluster: topic {@code _schemas}, three copies, 20 s, 10 Mi characters. */
    public static RegistrySettings of(ClusterClients clients) {
        return of(clients, REPLICAS, TIMEOUT_MS);
    }

    /** Like {@link #of(ClusterClients)}, but with this replication factor and timeout. */
    public static RegistrySettings of(ClusterClients clients, int replicas, int timeoutMs) {
        return new RegistrySettings(clients, TOPIC, replicas, Duration.ofMillis(timeoutMs), 10 << 20);
    }

    /** The id with which the writers of the log fence each other. Brokers keep its state durable, and know it by its start. */
    public String transactionalId() {
        return "ottla-registry-" + topic;
    }

    /** The longest record: a schema stands in it as text in JSON, where many of its characters need a second one. */
    public int recordLimit() {
        return 4 * schemaLimit + (1 << 20);
    }
}
