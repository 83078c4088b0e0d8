package io.ottla.protocol.net;

import io.ottla.actors.node.vitals.StallDetector;
import io.ottla.limits.logging.RateLimitedLog;
import io.ottla.protocol.metrics.RequestMetrics;
import io.ottla.protocol.net.frames.RequestParser;
import io.ottla.protocol.net.memory.RequestBudgets;
import io.ottla.protocol.net.memory.RequestMemory;

/**
 * What the connections of one port share.
 *
 * @param settings the port's settings
 * @param parser reads requests
 * @param memory what requests hold
 * @param responseMemory what responses hold that clients have not taken yet
 * @param metrics what is counted
 * @param connections who is connected
 * @param warnings where strangers' mistakes are logged
 * @param stallDetector whether the node may serve
 */
record PortContext(
        KafkaPortSettings settings,
        RequestParser parser,
        RequestBudgets memory,
        RequestMemory responseMemory,
        RequestMetrics metrics,
        Connections connections,
        RateLimitedLog warnings,
        StallDetector stallDetector) {}
