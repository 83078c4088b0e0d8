package io.ottla.storage.loading;

import io.ottla.storage.ProducerReplay;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.disk.OpenFile;
import io.ottla.storage.disk.ReadFailedException;
import io.ottla.storage.epoch.LeaderEpochs;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.producer.ProducerStates;
import io.ottla.storage.segment.BatchCursor;
import io.ottla.storage.segment.Segment;
import io.ottla.storage.segment.SegmentView;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;

/** Makes the indexes of intact segments from their batches, and collects leader epochs and producer state on the way. One thread. */
public final class SegmentIndexer {
    private final LogConfig config;
    private final long epochsStoredTo;
    private LeaderEpochs epochs;

    /** {@code epochs} come from an intact checkpoint that was fsynced after the records below {@code epochsStoredTo}. */
    public SegmentIndexer(LogConfig config, LeaderEpochs epochs, long epochsStoredTo) {
        this.config = config;
        this.epochs = epochs;
        this.epochsStoredTo = epochsStoredTo;
    }

    LeaderEpochs epochs() {
        return epochs;
    }

    /** Indexes the segment in memory, and returns the offset after its last batch. The caller writes the indexes. */
    public long index(Segment segment, ProducerStates producers) throws IOException {
        SegmentView whole = segment.view();
        long endOffset = segment.baseOffset();
        segment.resetToEmpty();
        OpenFile file = segment.log().acquire();
        try {
            BatchCursor cursor = new BatchCursor(file.channel(), 0, whole.size(), BatchCursor.SCAN_WINDOW);
            while (cursor.next()) {
                takeEpoch(cursor);
                Optional<AbortedTransaction> aborted = ProducerReplay.apply(cursor, producers);
                if (aborted.isPresent()) {
                    segment.aborted().append(aborted.get());
                }
                segment.note(
                        cursor.lastOffset(), cursor.maxTimestamp(), cursor.sizeInBytes(), config.indexIntervalBytes());
                endOffset = cursor.lastOffset() + 1;
            }
            whole.requireIntact(cursor);
            return endOffset;
        } finally {
            file.release();
        }
    }

    /**
     * Adds the batch's epoch if it is new. The checkpoint is written before the batch, so a new epoch means a power failure or a flipped bit.
     * An epoch that the next batch or an fsynced checkpoint contradicts is skipped, and a later check corrects the batch.
     */
    private void takeEpoch(BatchCursor cursor) throws IOException {
        int epoch = cursor.leaderEpoch();
        if (epoch > epochs.latest().orElse(-1)) {
            OptionalInt next = cursor.nextLeaderEpoch();
            boolean contradicted = next.isPresent()
                    ? next.getAsInt() >= 0 && next.getAsInt() < epoch
                    : cursor.lastOffset() < epochsStoredTo;
            epochs = contradicted ? epochs : epochs.assign(epoch, cursor.baseOffset());
        }
    }

    /** Adds the epochs of a segment's batches, up to this offset or a higher epoch. Stops at damage, which a later check finds. */
    static LeaderEpochs addEpochs(SegmentView segment, LeaderEpochs before, long offset, int highestEpoch)
            throws IOException {
        LeaderEpochs epochs = before;
        OpenFile file = segment.acquire();
        try {
            BatchCursor cursor = new BatchCursor(file.channel(), 0, segment.size(), BatchCursor.SCAN_WINDOW);
            while (cursor.next() && cursor.baseOffset() < offset && cursor.leaderEpoch() <= highestEpoch) {
                epochs = epochs.assignIfNewer(cursor.leaderEpoch(), cursor.baseOffset());
            }
            return epochs;
        } catch (ReadFailedException unreadable) {
            return epochs;
        } finally {
            file.release();
        }
    }
}
