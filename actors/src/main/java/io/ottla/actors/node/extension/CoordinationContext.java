package io.ottla.actors.node.extension;

import io.ottla.actors.controller.client.ControllerClient;
import io.ottla.actors.partition.PartitionRegistry;
import java.time.Clock;
import java.util.concurrent.Executor;

/**
 * What a node's coordinators and its tiered storage are made of.
 *
 * @param node the node, as its streams to other nodes see it
 * @param diskReads runs reads that may wait for a disk
 */
public record CoordinationContext(
        OutboundContext node,
        PartitionRegistry partitions,
        ControllerClient controller,
        Executor diskReads,
        Clock clock) {}
