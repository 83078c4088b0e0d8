package io.ottla.actors.partition.state;

import io.ottla.actors.metadata.PartitionImage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * Guards a follower that copies a compacted log from empty, until it has caught up. Replicas compact at different times. One leader may
 * still serve a deleted key's value, while the next has already removed its tombstone. A copy from both would keep the key forever, so the
 * copy restarts when a different leader sends compacted batches (safety rule R11).
 */
public final class FirstCopy {
    /** The source of a copy that has batches of two leaders. */
    private static final int SEVERAL = -2;

    private int source = PartitionImage.NO_LEADER;

    /** Records a fetch response. Returns whether the follower must drop these batches and copy the log again from its start. */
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
