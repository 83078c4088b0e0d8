package io.ottla.actors.node;

import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.node.vitals.StallDetector;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.state.Isolation;
import java.util.function.LongSupplier;

/**
 * Tells whether a leader of this node may have been replaced (safety rule M7). A successor takes writes long before the old leader counts
 * as isolated, so this is decided for each request. Thread-safe.
 */
record LeaderDoubts(
        int nodeId,
        MetadataCache metadata,
        ControllerContact contact,
        StallDetector pauses,
        LongSupplier silenceMs,
        LongSupplier clockMs) {
    boolean mayBeReplaced(PartitionHandle leader) {
        long nowMs = clockMs.getAsLong();
        // What a node hears just after a pause may have been sent before it.
        boolean hears = !pauses.hasJustWoken();
        Isolation isolation = new Isolation(
                nodeId,
                hears ? nowMs - contact.heardAtMs() : Long.MAX_VALUE,
                silenceMs.getAsLong() * 2 / 3,
                contact.closedBrokers());
        return leader.in(metadata.image())
                .map(partition -> isolation.mayBeReplaced(
                        partition, id -> hears ? leader.followerSilenceMs(id, nowMs) : Long.MAX_VALUE))
                .orElse(true);
    }
}
