package io.ottla.storage;

import io.ottla.storage.config.LogConfig;
import io.ottla.storage.disk.OpenFile;
import io.ottla.storage.disk.ReadFailedException;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.producer.ProducerStates;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;

/** Makes the indexes of intact segments from their batches, and collects leader epochs and producer state on the way. One thread. */
final class SegmentIndexer {
    private final LogConfig config;
    private final long epochsStoredTo;
    private LeaderEpochs epochs;

    /** These epochs come from an intact checkpoint that was forced after the records below {@code epochsStoredTo}. */
    SegmentIndexer(LogConfig config, LeaderEpochs epochs, long epochsStoredTo) {
        this.config = config;
        this.epochs = epochs;
        this.epochsStoredTo = epochsStoredTo;
    }

    /** The epochs of all segments so far. */
    LeaderEpochs epochs() {
        return epochs;
    }

    /** Returns the offset behind the segment's last batch. The caller writes the indexes. */
    long index(Segment segment, ProducerStates producers) throws IOException {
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
     * The checkpoint is written before the batch, so only a power failure or a wrong bit leaves an epoch that it lacks. An epoch that the
     * next batch or a forced checkpoint contradicts is left out, and a later check writes the right one back.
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

    /** Adds the epochs in a segment's headers, up to this offset or a batch above this epoch. Damage ends the search, and a check finds it. */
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
