package io.ottla.actors;

import io.ottla.actors.access.Authorizer;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.controller.client.ControllerClient;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.partition.PartitionRegistry;
import io.ottla.actors.producer.ProducerIds;
import java.time.Clock;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * What this module offers to the rest of a node. All its parts are thread-safe.
 *
 * @param nodeId the node's id
 * @param clusterId the cluster it belongs to
 * @param metadata the metadata it has applied
 * @param partitions its replicas
 * @param controller the way to the cluster's controller
 * @param producerIds hands out producer ids
 * @param authorizer says who may do what
 * @param settings its settings with the dynamic ones applied; ask anew each time
 * @param diskReads runs reads that may wait for a disk
 * @param logDirs what its log directories hold
 * @param quorum the metadata journal
 * @param clock the time
 */
public record NodeServices(
        int nodeId,
        String clusterId,
        MetadataCache metadata,
        PartitionRegistry partitions,
        ControllerClient controller,
        ProducerIds producerIds,
        Authorizer authorizer,
        Supplier<BrokerSettings> settings,
        Executor diskReads,
        LogDirs logDirs,
        Quorum quorum,
        Clock clock) {}
