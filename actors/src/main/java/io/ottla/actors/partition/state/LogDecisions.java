package io.ottla.actors.partition.state;

import io.ottla.actors.metadata.PartitionImage;
import io.ottla.storage.config.LogConfig;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** What the controller's decisions have said of a log since it was opened. {@link Losses} has the rules (safety rule R11). */
public final class LogDecisions {
    private final int nodeId;

    /** Whether the last decision counted on the log. */
    private boolean counted;

    private boolean copyOrdered;

    /** How old a compacted log's newest records were at its first role under a leader; 0 once it cannot have missed deletions. */
    private @Nullable Long idleMs;

    /** For a log that this node has just opened. */
    public LogDecisions(int nodeId) {
        this.nodeId = nodeId;
    }

    /**
     * Takes note of the newest decision.
     *
     * @param age how old the log's newest records are; asked at most once
     * @param wholeSource the node that has shown all records intact
     */
    public void decided(PartitionImage partition, LongSupplier age, int wholeSource) {
        // Without a leader it is open whether this log will count.
        if (partition.hasLeader() && idleMs == null) {
            idleMs = age.getAsLong();
        }
        copyOrdered = Losses.ordersCopy(partition, nodeId, counted) && partition.leader() == wholeSource;
        counted = !partition.emptied().contains(nodeId);
    }

    /** Whether the last decision orders a new copy of the damaged log, from a leader that has shown all records. */
    public boolean isCopyOrdered() {
        return copyOrdered;
    }

    /** Whether the log may have missed deletions for good. */
    public boolean isOutdated(PartitionImage partition, LogConfig config) {
        return idleMs != null && Losses.mayHaveMissedDeletions(partition, nodeId, config, idleMs);
    }

    /** The log cannot have missed deletions, or is copied again. */
    public void forgetAge() {
        idleMs = 0L;
    }
}
