package io.ottla.http.rest.settings;

import akka.http.javadsl.HttpsConnectionContext;
import io.ottla.clients.ClusterClients;
import io.ottla.limits.fairness.ByteMeters;
import io.ottla.limits.heap.ReadMemory;
import io.ottla.limits.level.Capability;
import io.ottla.web.peer.PeerNodes;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * What the REST proxy may cost, and whom it serves.
 *
 * @param clients creates the Kafka clients
 * @param peers the nodes that serve the proxy together
 * @param maxBlock how long a record may wait for its topic, or for room in the producer's buffer
 * @param clientTimeout how long the cluster may take to answer what is asked of it
 * @param instanceTimeout a consumer instance that nobody asks anything for so long is given up, and so are a caller's clients
 * @param maxInstances consumer instances of one node; further ones are refused
 * @param readMemory the heap for the records that callers read, and for their responses
 * @param meters charge what topic streams read
 * @param ignoreResets whether a completely written response counts as delivered although its connection was reset
 * @param allows what the cluster's level allows now
 * @param isStarting whether the node's Kafka port does not answer yet
 * @param longestProduce a request that produces for so long is answered with 408 and ended
 * @param produceLimits how much requests of version 3 may produce
 * @param tls how the other nodes are called, if they speak TLS
 */
public record RestSettings(
        ClusterClients clients,
        PeerNodes peers,
        Duration maxBlock,
        Duration clientTimeout,
        Duration instanceTimeout,
        int maxInstances,
        ReadMemory readMemory,
        ByteMeters meters,
        boolean ignoreResets,
        Predicate<Capability> allows,
        BooleanSupplier isStarting,
        Duration longestProduce,
        ProduceLimits produceLimits,
        Optional<HttpsConnectionContext> tls) {

    /** The defaults, for this cluster and this node: see {@link RestSettingsBuilder}. */
    public static RestSettings of(ClusterClients clients, PeerNodes peers) {
        return builder(clients, peers).build();
    }

    /** Begins with the defaults. */
    public static RestSettingsBuilder builder(ClusterClients clients, PeerNodes peers) {
        return new RestSettingsBuilder(clients, peers);
    }
}
