package io.ottla.actors.node.extension;

import io.ottla.actors.controller.client.ControllerClient;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionRegistry;
import io.ottla.actors.time.ClusterClock;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * The dependencies of a node's coordinators and its tiered storage.
 *
 * @param node the node, as its streams to other nodes see it
 * @param diskReads gives the threads that replay a partition's log
 */
public record CoordinationContext(
        OutboundContext node,
        PartitionRegistry partitions,
        ControllerClient controller,
        Function<PartitionHandle, Executor> diskReads,
        ClusterClock clock) {}
