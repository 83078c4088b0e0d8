package io.ottla.actors.partition.state;

import io.ottla.actors.metadata.PartitionImage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * A compacted log that began empty, until it has caught up. Replicas compact at different times. So one leader may still have a
 * deleted key, while the next has already removed its tombstone (safety rule R11).
 */
public final class FirstCopy {
    /** The source of a copy that has batches of two leaders. */
    private static final int SEVERAL = -2;

    private static final int NO_GAP = Integer.MAX_VALUE;

    private int source = PartitionImage.NO_LEADER;

    /** The last unclean election when the log took a gap, unless it has caught up since. */
    private int gapSince = NO_GAP;

    /** The log has been opened, and ends in this epoch. A copy that an earlier process has not finished may have gaps. */
    public void opened(PartitionImage partition, int nodeId, int lastEpoch) {
        if (lastEpoch >= 0
                && (partition.addingReplicas().contains(nodeId)
                        || partition.emptied().contains(nodeId))) {
            gapSince = lastEpoch;
        }
    }

    /** Takes note of a leader's answer, after this unclean election. Any follower that is behind may get gaps. */
    public void takes(int uncleanEpoch, long endOffset, MemoryRecords batches, long highWatermark) {
        if (endOffset >= highWatermark) {
            gapSince = NO_GAP;
        } else if (Losses.isCompacted(batches, endOffset)) {
            gapSince = uncleanEpoch;
        }
    }

    /** Whether an unclean election may have given up the records that have replaced those of a gap. True once for that. */
    public boolean mayLackKeys(PartitionImage partition, int nodeId) {
        boolean lacks = partition.hasLeader() && partition.uncleanEpoch() > gapSince;
        gapSince = lacks ? NO_GAP : gapSince;
        return lacks && !Losses.isCountedOn(partition, nodeId);
    }

    /** Takes note of a leader's answer. Returns whether the log must be copied again from its start, instead of taking these batches. */
    public boolean mustRestart(int leader, boolean isEmpty, long endOffset, MemoryRecords batches, long highWatermark) {
        source = isEmpty ? leader : source;
        if (source == PartitionImage.NO_LEADER) {
            return false;
        }
        if (source != leader && endOffset < highWatermark && Losses.isCompacted(batches, endOffset)) {
            return true;
        }
        if (source != leader && batches.sizeInBytes() > 0) {
            source = SEVERAL;
        }
        if (batches.lastBatch().map(RecordBatch::nextOffset).orElse(endOffset) >= highWatermark) {
            source = PartitionImage.NO_LEADER;
        }
        return false;
    }
}
