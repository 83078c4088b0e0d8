package io.ottla.parts;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.HttpsConnectionContext;
import io.ottla.clients.ClusterClients;
import io.ottla.limits.fairness.ByteMeters;
import io.ottla.limits.level.Capability;
import io.ottla.parts.worker.Worker;
import io.ottla.parts.worker.WorkerProcess;
import io.ottla.web.endpoint.CallObserver;
import io.ottla.web.peer.NodeKey;
import io.ottla.web.peer.PeerNodes;
import io.prometheus.metrics.model.registry.MultiCollector;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;

/** What a node offers to a part. The node closes everything that it hands out. */
public interface PartContext {
    /** The node's actor system. */
    ActorSystem<?> system();

    /** The node's values for a group of settings, by their names without the prefix. */
    AbstractConfig settings(SettingGroup group);

    /** The node's settings whose names begin with {@code config.providers}. */
    Map<String, String> configProviders();

    /** Creates the part's Kafka clients. They act as the node; use {@link ClusterClients#as} for a caller's request. */
    ClusterClients clients();

    /**
     * How users' code reaches the cluster: a client listener's address, protocol and trust, without the node's credentials.
     *
     * @param withPassword whether to prefer a listener that accepts passwords to a plaintext one
     */
    Map<String, Object> userConnection(boolean withPassword);

    /** The meters of the HTTP port's byte quotas. */
    ByteMeters meters();

    /** Times the calls of endpoints for {@code /metrics}. */
    CallObserver observer();

    /** Whether the cluster's level allows this now. A part writes nothing that a node of that level cannot read. */
    boolean allows(Capability capability);

    /** The ids that new schemas must not get. */
    SchemaIdGaps skippedSchemaIds();

    /** Whether the node's Kafka port does not answer yet. Requests of the part's clients may wait until it does. */
    boolean isStarting();

    /** Whether this node has a role, such as {@code registry}. */
    boolean hasRole(String role);

    /** The node's metadata and counters. */
    ClusterFacts facts();

    /** The other nodes of the cluster. */
    PeerNodes peers();

    /** The ids of the nodes that serve now, by this node's metadata. */
    List<Integer> liveNodes();

    /** The TLS context for calls to other nodes, if their HTTP ports use TLS. */
    Optional<HttpsConnectionContext> peerTls();

    /** The node's one instance of a service that several parts use. The first caller creates it. */
    <T extends AutoCloseable> T shared(Class<T> type, Supplier<T> create);

    /** A child JVM that runs the worker from its first use on. Users' own code belongs there. */
    WorkerProcess worker(Class<? extends Worker> worker, Map<String, String> settings);

    /** The node's data folder. */
    Path dataDirectory();

    /** Whether the node's own metadata has this topic. Sends no request. */
    default boolean hasTopic(String name) {
        return topicId(name).isPresent();
    }

    /** The id under which the node's own metadata has this topic. Sends no request. */
    Optional<Uuid> topicId(String name);

    /**
     * Raises a topic of the part to this many replicas as brokers join, whenever the node's own cluster has it. A client cannot create
     * it with more replicas than there are brokers. Does not block.
     */
    void keepReplicas(String topic, int replicas);

    /** Gives a topic of the part {@code flush.messages=1}, unless it has a value of its own. Does not block. */
    void keepDurable(String topic);

    /** Whether the cluster has a SCRAM user of this name. */
    boolean hasUser(String name);

    /** Whether the records of this topic count only with a signature by the cluster's secret. No client can change that. */
    boolean isSigned(String topic);

    /** Makes that so for good. Does not block, and the request may be lost. */
    void markSigned(String topic);

    /** The key of the backup, which a restored cluster has too. It also accepts the seals of former keys. */
    Optional<NodeKey> backupKey();

    /** Why a part must write nothing by itself: the backup has, or may have, records that its writes would shut out. */
    Optional<String> awaitedRestore();

    /** The links and mirrors that this node knows. */
    NodeMirrors mirrors();

    /** Adds metrics to {@code /metrics}. Call it while the part starts. */
    void export(MultiCollector metrics);

    /** The id of the node's cluster. */
    String clusterId();
}
