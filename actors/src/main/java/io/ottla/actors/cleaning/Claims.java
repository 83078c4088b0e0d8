package io.ottla.actors.cleaning;

import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.storage.compaction.Cleanable;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which logs are being compacted, and which cannot be. No log is given to two threads; one that failed is left alone for an hour, so that
 * it does not keep the others waiting. Any thread. Holds no more than the node has replicas, and forgets those that are gone.
 */
final class Claims {
    private static final Logger LOG = LoggerFactory.getLogger(Claims.class);

    private static final long LEFT_ALONE_MS = 3_600_000;

    private final Set<PartitionHandle> busy = new HashSet<>();
    private final Map<PartitionHandle, Long> uncleanableUntilMs = new HashMap<>();
    private final LongSupplier elapsedMs;

    /** Claims by a clock that never goes back, in milliseconds. */
    Claims(LongSupplier elapsedMs) {
        this.elapsedMs = elapsedMs;
    }

    /** Claims the dirtiest log that is due; an overdue one comes before all others. */
    synchronized Optional<PartitionHandle> claimDirtiest(Collection<PartitionHandle> replicas, long nowMs) {
        long elapsed = elapsedMs.getAsLong();
        if (!uncleanableUntilMs.isEmpty()) {
            uncleanableUntilMs.keySet().retainAll(Set.copyOf(replicas));
        }
        uncleanableUntilMs.values().removeIf(until -> until <= elapsed);
        PartitionHandle best = null;
        double dirtiest = -1;
        for (PartitionHandle replica : replicas) {
            if (!busy.contains(replica) && !uncleanableUntilMs.containsKey(replica)) {
                double dirt = dirt(replica, nowMs);
                if (dirt > dirtiest) {
                    dirtiest = dirt;
                    best = replica;
                }
            }
        }
        if (best != null) {
            busy.add(best);
        }
        return Optional.ofNullable(best);
    }

    synchronized void release(PartitionHandle replica) {
        busy.remove(replica);
    }

    synchronized void markUncleanable(PartitionHandle replica) {
        uncleanableUntilMs.put(replica, elapsedMs.getAsLong() + LEFT_ALONE_MS);
    }

    /** How urgent it is; below 0 for not at all. A log that cannot be read must not keep the others from being looked at. */
    private double dirt(PartitionHandle replica, long nowMs) {
        try {
            return replica.dueForCompaction(nowMs).map(Claims::urgency).orElse(-1.0);
        } catch (RuntimeException failure) {
            markUncleanable(replica);
            LOG.error("{}: cannot read the log for compaction; retrying in an hour", replica.id(), failure);
            replica.tell(new Partition.CompactionFailed(failure));
            return -1;
        }
    }

    private static double urgency(Cleanable found) {
        return found.dirtyRatio() + (found.overdue() ? 1 : 0);
    }
}
