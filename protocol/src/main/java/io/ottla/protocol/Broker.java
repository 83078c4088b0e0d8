package io.ottla.protocol;

import io.ottla.actors.LogDirs;
import io.ottla.actors.NodeServices;
import io.ottla.actors.Quorum;
import io.ottla.actors.access.Authorizer;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.controller.client.ControllerClient;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.node.BrokerNode;
import io.ottla.actors.partition.PartitionRegistry;
import io.ottla.actors.producer.ProducerIds;
import io.ottla.coordinators.NodeCoordinators;
import io.ottla.coordinators.delivery.ShareDelivery;
import io.ottla.coordinators.group.GroupCoordinators;
import io.ottla.coordinators.transaction.TransactionCoordinators;
import java.time.Clock;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * The interface of a node's broker to its request handlers. All its parts are thread-safe.
 *
 * @param nodeId the node's id
 * @param clusterId the cluster it belongs to
 * @param metadata the metadata it has applied
 * @param partitions its replicas
 * @param controller the way to the cluster's controller
 * @param groups the group coordinators it hosts
 * @param transactions the transaction coordinators it hosts
 * @param shares its share sessions, share partitions and share coordinators
 * @param producerIds hands out producer ids
 * @param authorizer says who may do what
 * @param settings its settings with the dynamic ones applied; ask anew each time
 * @param diskReads runs reads that may wait for a disk
 * @param logDirs what its log directories hold
 * @param quorum the metadata journal
 * @param clock the time
 */
public record Broker(
        int nodeId,
        String clusterId,
        MetadataCache metadata,
        PartitionRegistry partitions,
        ControllerClient controller,
        GroupCoordinators groups,
        TransactionCoordinators transactions,
        ShareDelivery shares,
        ProducerIds producerIds,
        Authorizer authorizer,
        Supplier<BrokerSettings> settings,
        Executor diskReads,
        LogDirs logDirs,
        Quorum quorum,
        Clock clock) {
    /** The broker of a node that has started. */
    public static Broker of(BrokerNode<NodeCoordinators> started) {
        NodeServices node = started.services();
        NodeCoordinators coordinators = started.coordinators();
        return new Broker(
                node.nodeId(),
                node.clusterId(),
                node.metadata(),
                node.partitions(),
                node.controller(),
                coordinators.groups(),
                coordinators.transactions(),
                coordinators.shares(),
                node.producerIds(),
                node.authorizer(),
                node.settings(),
                node.diskReads(),
                node.logDirs(),
                node.quorum(),
                node.clock());
    }
}
