package io.ottla.storage;

import io.ottla.storage.config.LogConfig;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.disk.OpenFile;
import io.ottla.storage.disk.ReadFailedException;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.producer.ProducerStates;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks segments one after the other, cuts the first that is damaged, and makes indexes, epochs and producer state from the batches. */
final class SegmentRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentRecovery.class);

    private final LogConfig config;
    private ProducerStates producers;
    private LeaderEpochs epochs;
    private long endOffset;

    SegmentRecovery(LogConfig config, LeaderEpochs epochs, ProducerStates producers) {
        this.config = config;
        this.epochs = epochs;
        this.producers = producers;
    }

    /** Knows what the log's other files say, and is told before a file is cut. */
    interface Cuts {
        /** The file loses its bytes from this position on, where the batch of this offset was due. */
        void before(SegmentView whole, int position, long offset) throws IOException;

        /** Whether the log's other files confirm that it has reached this offset. */
        default boolean confirmsEnd(long offset) {
            return true;
        }

        /** Whether the epochs that the recovery began with are those of an intact checkpoint. */
        default boolean hasEpochs() {
            return false;
        }

        /** Whether the checkpoint of the epochs was forced after the records below this offset were written. */
        default boolean isFlushed(long offset) {
            return false;
        }

        /** The file cannot be read behind the segment's size. Throws, or replaces the file by one that ends there. */
        default void unreadable(Segment readable, long offset, ReadFailedException failure) throws IOException {
            throw failure;
        }
    }

    /** The epochs of all segments so far. */
    LeaderEpochs epochs() {
        return epochs;
    }

    ProducerStates producers() {
        return producers;
    }

    /** The next segment lies behind a gap, and begins with these producers. */
    void goOnWith(ProducerStates behindGap) {
        producers = behindGap;
    }

    /** The offset behind the last intact batch. */
    long endOffset() {
        return endOffset;
    }

    /**
     * Checks a segment, all of whose offsets lie in {@code [previousEnd, nextBase)}; {@code nextBase} is the largest long for the last one. Returns
     * whether it is whole; if not, it has been cut.
     *
     * <p>No checksum covers base offsets, so they have to make sense beside each other. Gaps are no damage: every log may have been compacted once, or be
     * a copy of one that was, whatever its settings are today. No batch contradicts the last one, so behind a gap that needs a witness. A leader
     * writes no gap, and a follower fetches the batch again.
     */
    boolean recover(Segment segment, long previousEnd, long nextBase, Cuts cuts) throws IOException {
        int fileBytes = segment.size();
        endOffset = Math.max(previousEnd, segment.baseOffset());
        segment.resetToEmpty();
        OpenFile file = segment.log().acquire();
        try {
            BatchCursor cursor = new BatchCursor(file.channel(), 0, fileBytes, BatchCursor.SCAN_WINDOW);
            while (cursor.next()
                    && continues(cursor, segment.baseOffset(), nextBase, cuts)
                    && cursor.crcMatches()
                    && takeEpoch(cursor, nextBase, cuts)) {
                takeIn(cursor, segment);
            }
        } catch (ReadFailedException failure) {
            cuts.unreadable(segment, endOffset, failure);
            writeIndexes(segment, true);
            return false;
        } finally {
            file.release();
        }
        writeIndexes(segment, nextBase == Long.MAX_VALUE || segment.size() < fileBytes);
        if (segment.size() == fileBytes) {
            return true;
        }
        LOG.warn(
                "{}: no intact batch at position {}; truncating {} bytes, the log ends at offset {}",
                segment.log().path(),
                segment.size(),
                fileBytes - segment.size(),
                endOffset);
        cuts.before(segment.view().cutTo(fileBytes), segment.size(), endOffset);
        segment.cutTo(segment.size());
        return false;
    }

    /** Adds the epochs of a segment's batches, reading headers only. */
    static LeaderEpochs addEpochs(SegmentView segment, LeaderEpochs before) throws IOException {
        LeaderEpochs epochs = before;
        OpenFile file = segment.acquire();
        try {
            BatchCursor cursor = new BatchCursor(file.channel(), 0, segment.size(), BatchCursor.SCAN_WINDOW);
            while (cursor.next()) {
                epochs = addIfNewer(epochs, cursor.leaderEpoch(), cursor.baseOffset());
            }
            segment.requireIntact(cursor);
            return epochs;
        } finally {
            file.release();
        }
    }

    /** As {@link #addEpochs}, up to this offset, a batch above this epoch, or damage. */
    static LeaderEpochs addEpochsBelow(SegmentView segment, LeaderEpochs before, long offset, int highestEpoch)
            throws IOException {
        LeaderEpochs epochs = before;
        OpenFile file = segment.acquire();
        try {
            BatchCursor cursor = new BatchCursor(file.channel(), 0, segment.size(), BatchCursor.SCAN_WINDOW);
            while (cursor.next() && cursor.baseOffset() < offset && cursor.leaderEpoch() <= highestEpoch) {
                epochs = addIfNewer(epochs, cursor.leaderEpoch(), cursor.baseOffset());
            }
            return epochs;
        } catch (ReadFailedException unreadable) {
            return epochs;
        } finally {
            file.release();
        }
    }

    static LeaderEpochs addIfNewer(LeaderEpochs epochs, int epoch, long baseOffset) {
        return epoch > epochs.latest().orElse(-1) ? epochs.assign(epoch, baseOffset) : epochs;
    }

    private boolean continues(BatchCursor cursor, long segmentBase, long nextBase, Cuts cuts) throws IOException {
        long gap = cursor.baseOffset() - endOffset;
        return gap == 0
                || (gap > 0
                        && cursor.lastOffset() < nextBase
                        && cursor.lastOffset() - segmentBase <= Integer.MAX_VALUE
                        && !cursor.isContradicted(endOffset)
                        && (nextBase != Long.MAX_VALUE
                                || cuts.confirmsEnd(cursor.lastOffset() + 1)
                                || cursor.isNextIntact()));
    }

    /**
     * Notes an epoch that the checkpoint lacks. That file is written before the batch, so only a power failure or a wrong bit leaves one.
     * A check later writes a wrong one back. Returns false for the log's last batch if nothing tells which it is.
     */
    private boolean takeEpoch(BatchCursor cursor, long nextBase, Cuts cuts) throws IOException {
        int epoch = cursor.leaderEpoch();
        if (epoch <= epochs.latest().orElse(-1)) {
            return true;
        }
        OptionalInt next = cursor.nextLeaderEpoch();
        boolean contradicted = next.isPresent()
                ? next.getAsInt() >= 0 && next.getAsInt() < epoch
                : cuts.hasEpochs() && cuts.isFlushed(cursor.lastOffset() + 1);
        if (contradicted) {
            return true;
        }
        if (next.isEmpty() && nextBase == Long.MAX_VALUE && cuts.hasEpochs()) {
            return false;
        }
        epochs = epochs.assign(epoch, cursor.baseOffset());
        return true;
    }

    private void takeIn(BatchCursor cursor, Segment segment) throws IOException {
        Optional<AbortedTransaction> aborted = ProducerReplay.apply(cursor, producers);
        if (aborted.isPresent()) {
            segment.aborted().append(aborted.get());
        }
        segment.note(cursor.lastOffset(), cursor.maxTimestamp(), cursor.sizeInBytes(), config.indexIntervalBytes());
        endOffset = cursor.lastOffset() + 1;
    }

    /** On a full disk the active segment keeps its index entries in memory until it is rolled or closed. */
    private static void writeIndexes(Segment segment, boolean active) throws IOException {
        try {
            segment.flushIndexes();
        } catch (IOException failure) {
            if (!active || !DiskErrors.isOutOfSpace(failure)) {
                throw failure;
            }
        }
    }
}
