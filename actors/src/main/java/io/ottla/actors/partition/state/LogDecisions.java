package io.ottla.actors.partition.state;

import io.ottla.actors.metadata.PartitionImage;
import io.ottla.storage.config.LogConfig;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Remembers what the partition metadata has said about a log since it was opened. {@link Losses} has the rules (safety rule R11). */
public final class LogDecisions {
    private final int nodeId;

    /** Whether the last metadata did not list this replica as emptied, that is, as lost or damaged. */
    private boolean counted;

    private boolean copyOrdered;

    /**
     * The age of a compacted log's newest records when the metadata first showed a leader; null before that. It is 0 once the log cannot
     * have missed tombstones.
     */
    private @Nullable Long idleMs;

    /** For a log that this node has just opened. */
    public LogDecisions(int nodeId) {
        this.nodeId = nodeId;
    }

    /**
     * Records the newest partition metadata.
     *
     * @param age how old the log's newest records are; asked at most once
     * @param wholeSource the node that has served intact all records that a new copy would replace
     */
    public void decided(PartitionImage partition, LongSupplier age, int wholeSource) {
        // Without a leader, it is still undecided whether this replica will be elected.
        if (partition.hasLeader() && idleMs == null) {
            idleMs = age.getAsLong();
        }
        copyOrdered = Losses.ordersCopy(partition, nodeId, counted) && partition.leader() == wholeSource;
        counted = !partition.emptied().contains(nodeId);
    }

    /** Whether the last metadata orders a new copy of the damaged log, from a leader that has served all its records intact. */
    public boolean isCopyOrdered() {
        return copyOrdered;
    }

    /** Whether the log may have missed tombstones or markers that compaction has since removed from the leader's log. */
    public boolean isOutdated(PartitionImage partition, LogConfig config) {
        return idleMs != null && Losses.mayHaveMissedDeletions(partition, nodeId, config, idleMs);
    }

    /** Clears the suspicion of missed tombstones: the log cannot have missed any, or is being copied again. */
    public void forgetAge() {
        idleMs = 0L;
    }
}
