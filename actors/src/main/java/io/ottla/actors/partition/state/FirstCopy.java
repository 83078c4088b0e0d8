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

    private int source = PartitionImage.NO_LEADER;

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
