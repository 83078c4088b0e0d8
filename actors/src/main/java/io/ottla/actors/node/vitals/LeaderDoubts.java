package io.ottla.actors.node.vitals;

import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.state.Isolation;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Tells whether a leader of this node may have been replaced (safety rule M7). A successor takes writes long before the old leader counts
 * as isolated, so this is decided for each request. Thread-safe.
 *
 * @param controllerHeardAtMs by the same clock as {@code clockMs}
 * @param closedBrokers those whose ports refuse connections
 */
public record LeaderDoubts(
        int nodeId,
        MetadataCache metadata,
        LongSupplier controllerHeardAtMs,
        Supplier<Set<Integer>> closedBrokers,
        StallDetector pauses,
        LongSupplier silenceMs,
        LongSupplier clockMs) {
    /** Whether another replica leads, or could have been elected without this node hearing of it. */
    public boolean mayBeReplaced(PartitionHandle leader) {
        long nowMs = clockMs.getAsLong();
        // What a node hears just after a pause may have been sent before it.
        boolean hears = !pauses.hasJustWoken();
        Isolation isolation = new Isolation(
                nodeId,
                hears ? nowMs - controllerHeardAtMs.getAsLong() : Long.MAX_VALUE,
                StallDetector.doubtAfterMs(silenceMs.getAsLong()),
                closedBrokers.get());
        return leader.in(metadata.image())
                .map(partition -> isolation.mayBeReplaced(
                        partition, id -> hears ? leader.followerSilenceMs(id, nowMs) : Long.MAX_VALUE))
                .orElse(true);
    }
}
