package io.ottla.storage.repair;

import io.ottla.storage.SegmentSurvey;
import io.ottla.storage.segment.BatchCursor;
import io.ottla.storage.segment.IndexEntry;
import io.ottla.storage.segment.SegmentView;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Compares a segment's offset index and time index with its batches (safety rule R11). One thread. */
final class SparseIndexCheck implements SegmentSurvey.Visitor {
    private final SegmentView segment;
    private final Deque<IndexEntry> offsets = new ArrayDeque<>();
    private final Deque<IndexEntry> times = new ArrayDeque<>();
    private final long lastIndexedMs;
    private boolean offsetsWrong;
    private boolean timesWrong;
    private long lastKey = -1;
    private long lastRelativeOffset = -1;
    private long maxMs = -1;

    SparseIndexCheck(SegmentView segment) throws IOException {
        this.segment = segment;
        Optional<List<IndexEntry>> storedOffsets = segment.storedOffsets();
        Optional<List<IndexEntry>> storedTimes = segment.storedTimes();
        storedOffsets.ifPresent(offsets::addAll);
        storedTimes.ifPresent(times::addAll);
        offsetsWrong = storedOffsets.isEmpty();
        timesWrong = storedTimes.isEmpty();
        lastIndexedMs = times.isEmpty() ? -1 : times.getLast().key();
    }

    /** Kafka's entries may name a later offset than that of the batch at their position. */
    @Override
    public void visit(BatchCursor batch) throws IOException {
        lastRelativeOffset = batch.lastOffset() - segment.baseOffset();
        maxMs = Math.max(maxMs, batch.maxTimestamp());
        if (!offsets.isEmpty() && offsets.getFirst().value() == batch.position()) {
            long key = offsets.remove().key();
            offsetsWrong |= key < lastRelativeOffset || key <= lastKey;
            lastKey = key;
        }
        if (!times.isEmpty() && times.getFirst().value() <= lastRelativeOffset) {
            IndexEntry entry = times.remove();
            timesWrong |= entry.key() != maxMs || entry.value() < batch.baseOffset() - segment.baseOffset();
        }
    }

    /** Call after the last batch. */
    boolean areOffsetsWrong() {
        return offsetsWrong || !offsets.isEmpty() || lastKey > lastRelativeOffset;
    }

    /** Call after the last batch. Only a sealed segment's index must end with its largest timestamp. */
    boolean areTimesWrong(boolean sealed) throws IOException {
        return timesWrong
                || !times.isEmpty()
                || maxMs != (sealed ? lastIndexedMs : segment.maxTimestamp().timestampMs());
    }
}
