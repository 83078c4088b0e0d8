package io.ottla.actors.node.extension;

import akka.actor.typed.ActorSystem;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.partition.MoveRates;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The dependencies of a node's streams to other nodes.
 *
 * @param system runs them
 * @param clusterId the cluster that every node they reach must belong to
 * @param nodeId the node they belong to
 * @param metadata tells where the other nodes are
 * @param settings its settings with the dynamic ones applied; ask anew each time
 * @param connectionLost called with a node's id when the connection to it breaks or cannot be made
 * @param moveRates limits the copying for the balancer and for decommissions
 * @param steadyMs a monotonic clock in milliseconds, for pauses and time-outs
 */
public record OutboundContext(
        ActorSystem<?> system,
        String clusterId,
        int nodeId,
        MetadataCache metadata,
        Supplier<BrokerSettings> settings,
        IntConsumer connectionLost,
        MoveRates moveRates,
        LongSupplier steadyMs) {}
