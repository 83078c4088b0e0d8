package io.ottla.actors.controller;

import io.ottla.storage.CopiedGaps;
import io.ottla.storage.LogView;
import io.ottla.storage.epoch.EpochStart;
import java.util.List;
import java.util.Optional;

/**
 * What a replica says of its log: where the newest leader epochs start, and where the log starts and ends. Two logs that have a record of the
 * same epoch at the same offset are equal up to there (KIP-101).
 *
 * @param epochs in rising order; each has at least one offset of the log
 * @param newestEpoch the last epoch in which the replica has taken a record or led, even if the log is empty now; -1 if unknown
 * @param startOffset the records below it are deleted
 * @param highWatermark what the replica knows to be committed; after a crash that is an older one
 * @param lacksKeysFrom the first gap of an unfinished copy of a compacted log, which lacks the records that have replaced those
 */
public record LogHistory(
        List<EpochStart> epochs,
        int newestEpoch,
        long startOffset,
        long endOffset,
        long highWatermark,
        Optional<Long> lacksKeysFrom) {
    /** Keeps the report of many partitions within one message. */
    private static final int MAX_EPOCHS = 32;

    private static final int NO_EPOCH = -1;

    public LogHistory {
        epochs = List.copyOf(epochs);
    }

    /** The history of a log with these epochs, some of which may have no record. */
    public static LogHistory of(List<EpochStart> epochs, long startOffset, long endOffset, long highWatermark) {
        return of(epochs, startOffset, endOffset, highWatermark, Optional.empty());
    }

    /** The history of this log. */
    public static LogHistory of(LogView log) {
        return of(
                log.epochStarts(),
                log.logStartOffset(),
                log.logEndOffset(),
                log.highWatermark(),
                log.openGaps().map(CopiedGaps::firstOffset));
    }

    private static LogHistory of(
            List<EpochStart> epochs,
            long startOffset,
            long endOffset,
            long highWatermark,
            Optional<Long> lacksKeysFrom) {
        List<EpochStart> written =
                epochs.stream().filter(start -> start.offset() < endOffset).toList();
        return new LogHistory(
                written.subList(Math.max(0, written.size() - MAX_EPOCHS), written.size()),
                epochs.isEmpty() ? NO_EPOCH : epochs.get(epochs.size() - 1).epoch(),
                startOffset,
                endOffset,
                highWatermark,
                lacksKeysFrom);
    }

    /** The epoch of the last record; -1 without records. */
    public int lastEpoch() {
        return epochs.isEmpty() ? NO_EPOCH : epochs.get(epochs.size() - 1).epoch();
    }

    /** The epoch of the last record that it knows to be committed; -1 without one. */
    public int committedEpoch() {
        return epochAt(highWatermark - 1);
    }

    /** Whether all records of this log are deleted, or it never had any. */
    public boolean isEmpty() {
        return startOffset == endOffset;
    }

    /** Whether this log contains the other and is longer. A log that ends before this history begins counts as its beginning. */
    public boolean continues(LogHistory other) {
        if (epochs.isEmpty() || endOffset <= other.endOffset) {
            return false;
        }
        if (other.endOffset <= epochs.get(0).offset()) {
            return other.lastEpoch() <= epochs.get(0).epoch();
        }
        return other.epochs.isEmpty() || epochAt(other.endOffset - 1) == other.lastEpoch();
    }

    /** Whether this log has another record at an offset that the other knows to be committed. */
    public boolean contradicts(LogHistory other) {
        long offset = Math.min(endOffset, other.highWatermark) - 1;
        int own = epochAt(offset);
        int committed = other.epochAt(offset);
        return own != NO_EPOCH && committed != NO_EPOCH && own != committed;
    }

    /** Whether this log has the record before an offset, in this epoch as far as the history tells. */
    public boolean reaches(long offset, int epoch) {
        return endOffset >= offset && (epochAt(offset - 1) == epoch || epochAt(offset - 1) == NO_EPOCH);
    }

    private int epochAt(long offset) {
        int epoch = NO_EPOCH;
        for (EpochStart start : epochs) {
            epoch = start.offset() <= offset ? start.epoch() : epoch;
        }
        return epoch;
    }
}
