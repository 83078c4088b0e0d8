package io.ottla.coordinators.delivery;

import io.ottla.coordinators.delivery.state.Selection;
import io.ottla.storage.LogSlice;
import io.ottla.storage.SlicedBatch;
import io.ottla.storage.batch.BatchCut;
import io.ottla.storage.batch.BatchHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** The batches with chosen records. It copies those records out, so that a few scattered jobs do not move all the batches around them. */
final class CutBatches {
    /** The copies for one fetch lie on the heap until they are sent. */
    static final int MAX_BYTES_OF_A_FETCH = 1 << 20;

    /** Smaller batches leave as they are. */
    private static final int WORTH_BYTES = 1_024;

    private final List<SlicedBatch> batches = new ArrayList<>();
    private long expectedBytes;

    /** Adds the next batch, of which so many offsets are chosen. */
    void add(SlicedBatch batch, long chosen) {
        batches.add(batch);
        expectedBytes += BatchHeader.BYTES
                + batch.size() * Math.min(chosen, batch.recordCount()) / Math.max(1, batch.recordCount());
    }

    /** Where the first batch begins in its slice. */
    int from() {
        return batches.getFirst().position();
    }

    /** Where the last batch ends. */
    int to() {
        return batches.getLast().position() + batches.getLast().size();
    }

    /**
     * Empty if that would not halve the bytes, or a batch cannot be read. The member then gets the batches as they are. It waits for the
     * disk.
     */
    Optional<MemoryRecords> cut(LogSlice slice, Selection selection, int roomBytes) {
        int maxBytes = Math.min(roomBytes, (to() - from()) / 2);
        if (to() - from() < WORTH_BYTES || expectedBytes > maxBytes) {
            return Optional.empty();
        }
        BatchCut cut = new BatchCut((int) expectedBytes, maxBytes);
        ByteBuffer buffer = ByteBuffer.allocate(
                batches.stream().mapToInt(SlicedBatch::size).max().orElseThrow());
        boolean isWhole =
                batches.stream().allMatch(batch -> cut.add(slice.copyOf(batch, buffer), selection::nextChosen));
        return isWhole && !slice.isOutdated() ? Optional.of(cut.result()) : Optional.empty();
    }
}
