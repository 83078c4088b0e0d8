package io.ottla.storage;

import io.ottla.storage.config.LogConfig;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.disk.ReadFailedException;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.producer.ProducerStates;
import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The mutable state of a log, and the view that readers see. Changed by the log's single writer only, which publishes a
 * new view after each change; {@link #view} is for any thread.
 */
final class LogState {
    final LogContext context;
    final TopicPartition partition;
    final Path directory;
    final ProducerReplay replay;
    final SegmentList segments;
    final LogNotes notes;
    final SealedSegments sealed;
    final LogFlush flush;
    final Truncations truncations = new Truncations();
    final ProducerMemory.Account producerMemory;

    // Written by the log's single writer, read by whoever plans a compaction.
    volatile LogConfig config;
    ProducerStates producers;

    /** The local start. */
    long startOffset;

    long highWatermark;
    long endOffset;
    long timesDiskWasFull;

    /** Whether a truncation has rebuilt the producers without the batches of a hole that is still there. */
    volatile boolean replayedOverHole;

    private final LeaderEpochFile epochFile;
    private LeaderEpochs epochs;
    private TieredView.@Nullable Link tier;
    private boolean epochsUnwritten;
    private long replacements;
    private volatile LogView view;

    private LogState(LogContext context, LogOpening opening, LogConfig config, LoadedLog loaded, long nowMs) {
        this.context = context;
        this.partition = opening.partition();
        this.directory = opening.directory();
        this.replay = new ProducerReplay(context, directory);
        this.epochFile = new LeaderEpochFile(context.disk(), directory);
        this.config = config;
        this.segments = loaded.segments();
        this.notes = loaded.notes();
        this.sealed = loaded.sealed();
        this.epochsUnwritten = !loaded.areEpochsStored();
        this.epochs = loaded.epochs();
        this.producers = loaded.producers();
        this.producerMemory = context.options().producerMemory().new Account(partition);
        this.startOffset = loaded.startOffset();
        this.endOffset = loaded.endOffset();
        // Only committed records are compacted, and a crash may have set the watermark back further.
        long committed = Math.max(opening.highWatermark(), context.checkpoints().cleanedTo(partition));
        this.highWatermark = Math.max(startOffset, Math.min(committed, endOffset));
        long flushed = Math.min(Math.min(opening.recoveryPoint(), loaded.forcedTo()), endOffset);
        this.flush = new LogFlush(
                context,
                directory,
                epochFile.path(),
                notes,
                flushed,
                segments.get(segments.floorIndex(flushed)).baseOffset(),
                nowMs);
        this.view = newView(segments.sealedViews(), segments.active().view());
    }

    /** Loads a log, and brings its checkpoints in line with what was found. */
    static LogState open(LogContext context, LogOpening opening, LogConfig config, long nowMs) throws IOException {
        LoadedLog loaded = new LogLoader(context, opening, config, nowMs).load();
        LogState log = new LogState(context, opening, config, loaded, nowMs);
        if (!opening.clean() || loaded.forcedTo() < loaded.endOffset()) {
            // What was written before the crash may never have been forced.
            log.flush.namesChanged();
            log.flush.epochsChanged();
        }
        log.tryWriteEpochs();
        log.endCompactedTransactions();
        context.checkpoints().lowerCleaned(log.partition, log.endOffset);
        context.checkpoints().lowerRecoveryPoint(log.partition, log.flush.flushedOffset());
        // Many logs are opened at once and most of them wait: each opens its files again when it is used.
        log.segments.evict();
        log.producersChanged(nowMs);
        return log;
    }

    LogView view() {
        return view;
    }

    /** Follows a rebuild of the producers, and shows readers the result. */
    void endCompactedTransactions() throws IOException {
        publish();
        ProducerReplay.endCompactedTransactions(
                producers, view, context.checkpoints().cleanedTo(partition));
        publish();
    }

    /** Counts the producers for the node, which may make the log forget some. */
    void producersChanged(long nowMs) {
        producers.setTime(nowMs);
        producerMemory.update(producers);
    }

    LeaderEpochs epochs() {
        return epochs;
    }

    /** Takes epochs in that are not yet in the checkpoint. */
    void changeEpochs(LeaderEpochs changed) {
        if (!changed.equals(epochs)) {
            epochs = changed;
            epochsUnwritten = true;
        }
    }

    /**
     * Moves the local start forward. The epoch checkpoint keeps its older entries, which loading drops: replacing the file
     * would make the next append wait for the disk.
     */
    void advanceStart(long offset) {
        startOffset = Math.max(startOffset, offset);
        sealed.forgetHolesBelow(startOffset);
        epochs = epochs.truncateFromStart(logStart());
    }

    /** Gives up the offsets before the first segment, whose files are lost. */
    void startAtFirstSegment() {
        highWatermark = Math.max(highWatermark, segments.firstOffset());
        advanceStart(segments.firstOffset());
        publish();
    }

    /** The first offset that may be read, from the disk or from tiered storage. */
    long logStart() {
        return LogView.logStart(startOffset, tier);
    }

    /** Takes in what tiered storage holds; null for a log without it. */
    void setTier(@Nullable TieredRange range) {
        tier = range == null ? null : new TieredView.Link(range, config, context.disk(), replay);
        advanceStart(range == null ? startOffset : Math.min(range.start(), highWatermark));
    }

    /** Deletes the checkpoint, and puts these epochs in force. */
    void replaceEpochs(LeaderEpochs next) throws IOException {
        epochFile.delete();
        epochs = next;
        epochsUnwritten = true;
    }

    /** Writes the checkpoint where it differs from these epochs or from those in force, and puts them in force. */
    void writeEpochs(LeaderEpochs next) throws IOException {
        if (epochsUnwritten || !next.equals(epochs)) {
            // Recovery reads lost epochs from the batches, and a tiered log lacks the older ones.
            epochFile.write(next, config.tier().enabled());
            flush.epochsChanged();
            epochs = next;
            epochsUnwritten = false;
        }
    }

    /** Writes the epochs in force; with a full disk the next append, which needs them written, does it or fails. */
    void tryWriteEpochs() {
        try {
            writeEpochs(epochs);
        } catch (IOException failure) {
            failUnlessOutOfSpace("writing the leader epochs", failure);
        }
    }

    /** Comes before a new record or leader epoch. An owner that must not wait for the disk has flushed the cut by then. */
    void forceCut() {
        try {
            flush.forceCut(segments);
        } catch (IOException failure) {
            throw failed("forcing a truncation", failure);
        }
    }

    /** Whether the checkpoint holds the epochs of this view; from any thread. */
    boolean epochFileHolds(LogView shown) throws IOException {
        try {
            return ofRecords(epochFile.read().orElse(LeaderEpochs.EMPTY), shown)
                    .equals(ofRecords(shown.epochs(), shown));
        } catch (ReadFailedException unreadable) {
            return false;
        }
    }

    private static LeaderEpochs ofRecords(LeaderEpochs all, LogView shown) {
        return all.truncateFromStart(shown.logStartOffset()).truncateFromEnd(shown.logEndOffset());
    }

    /** Writes the checkpoint again if it has changed on the disk. Returns whether it had. */
    boolean restoreEpochFile() throws IOException {
        boolean changed = !epochsUnwritten && !epochFileHolds(view);
        epochsUnwritten |= changed;
        writeEpochs(epochs);
        return changed;
    }

    /** Stores the gaps, and puts them in force unless the disk is full. */
    void setGaps(CopiedGaps next) {
        try {
            if (!next.equals(notes.gaps())) {
                notes.setGaps(next);
            }
        } catch (IOException failure) {
            failUnlessOutOfSpace("noting the copied gaps", failure);
        }
    }

    /** A number that no other replacement of segments in this log has. */
    long nextReplacement() {
        replacements++;
        return replacements;
    }

    /** Shows readers the log as it is. */
    void publish() {
        publish(segments.sealedViews(), segments.active().view());
    }

    /** Shows readers these segments only. */
    void publish(SegmentView[] sealedViews, SegmentView active) {
        view = newView(sealedViews, active);
    }

    StorageException failed(String what, IOException failure) {
        return new StorageException(directory + ": " + what + " failed", failure);
    }

    /** Passes over a full disk, after which the log is as it was; anything else fails it. */
    void failUnlessOutOfSpace(String what, IOException failure) {
        if (!DiskErrors.isOutOfSpace(failure)) {
            throw failed(what, failure);
        }
        timesDiskWasFull++;
    }

    private LogView newView(SegmentView[] sealedViews, SegmentView active) {
        OptionalLong unstable = producers.firstUnstableOffset(highWatermark);
        long stable = Math.min(highWatermark, Math.max(startOffset, unstable.orElse(highWatermark)));
        return new LogView(
                startOffset,
                highWatermark,
                stable,
                endOffset,
                sealedViews,
                active,
                epochs,
                truncations,
                tier,
                sealed.holesFrom(startOffset),
                notes.gaps());
    }
}
