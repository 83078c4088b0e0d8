package io.ottla.storage;

import io.ottla.storage.config.LogConfig;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.disk.ReadFailedException;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.epoch.LeaderEpochFile;
import io.ottla.storage.epoch.LeaderEpochs;
import io.ottla.storage.producer.ProducerStates;
import io.ottla.storage.segment.SegmentList;
import io.ottla.storage.segment.SegmentView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The mutable state of a log, and the view that readers see. Changed by the log's single writer only, which publishes a
 * new view after each change; {@link #view} is for any thread.
 */
public final class LogState {
    public final LogContext context;
    public final TopicPartition partition;
    public final Path directory;
    public final ProducerReplay replay;
    public final SegmentList segments;
    public final LogNotes notes;
    public final SealedSegments sealed;
    public final LogFlush flush;
    public final ArrivalsFile arrivals;
    public final Truncations truncations = new Truncations();
    public final ProducerMemory producerMemory;

    // Written by the log's single writer, and read by the thread that plans a compaction.
    public volatile LogConfig config;
    public ProducerStates producers;

    /** The local start offset. A tiered log may have earlier records in the store. */
    public long startOffset;

    public long highWatermark;
    public long endOffset;
    public long timesDiskWasFull;

    /** Whether a truncation has rebuilt the producers without the batches of a hole that is still there. */
    public volatile boolean replayedOverHole;

    private final LeaderEpochFile epochFile;
    private LeaderEpochs epochs;
    private TieredView.@Nullable Link tier;
    private boolean epochsUnwritten;
    private boolean hasDroppedEpoch;
    private long replacements;
    private volatile LogView view;

    private LogState(LogContext context, LogOpening opening, LogConfig config, LoadedLog loaded, long nowMs)
            throws IOException {
        this.context = context;
        this.partition = opening.partition();
        this.directory = opening.directory();
        this.replay = new ProducerReplay(context, directory);
        this.epochFile = new LeaderEpochFile(context.disk(), directory);
        this.config = config;
        this.segments = loaded.segments();
        this.notes = loaded.notes();
        this.sealed = loaded.sealed();
        this.arrivals = new ArrivalsFile(context.disk(), directory, segments);
        this.epochsUnwritten = !loaded.areEpochsStored();
        this.epochs = loaded.epochs();
        this.producers = loaded.producers();
        this.producerMemory = new ProducerMemory(context.options().heap(), partition.topic());
        this.startOffset = loaded.startOffset();
        this.endOffset = loaded.endOffset();
        // Only committed records are compacted, and after a crash the checkpointed high watermark may be lower.
        long committed = Math.max(opening.highWatermark(), context.checkpoints().cleanedTo(partition));
        this.highWatermark = Math.max(startOffset, Math.min(committed, endOffset));
        // The recovery point of a log that was only read lies one below its end. A clean stop has left no record
        // unforced.
        boolean wasOnlyRead = opening.clean() && opening.recoveryPoint() == endOffset - 1;
        long flushed =
                Math.min(Math.min(wasOnlyRead ? endOffset : opening.recoveryPoint(), loaded.forcedTo()), endOffset);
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

    /** The state of a log that was loaded. Brings its checkpoints in line with what was found. */
    public static LogState open(LogContext context, LogOpening opening, LogConfig config, LoadedLog loaded, long nowMs)
            throws IOException {
        LogState log = new LogState(context, opening, config, loaded, nowMs);
        if (!opening.clean() || loaded.forcedTo() < loaded.endOffset()) {
            // What was written before the crash may never have been fsynced.
            log.flush.namesChanged();
            log.flush.epochsChanged();
            if (!log.arrivals.arrivals().isEmpty()) {
                log.flush.arrivalsChanged();
            }
        }
        log.notes.migrate();
        log.tryWriteEpochs();
        log.endCompactedTransactions();
        context.checkpoints().lowerCleaned(log.partition, log.endOffset);
        context.checkpoints().lowerRecoveryPoint(log.partition, log.flush.flushedOffset());
        // Many logs are opened at once and most stay idle. Each reopens its files on first use.
        log.segments.evict();
        log.producersChanged(nowMs);
        return log;
    }

    public LogView view() {
        return view;
    }

    /** Checkpoints a higher log start, unless the log has left the directory or was truncated below it meanwhile. Any thread. */
    void checkpointStart(long offset) throws IOException {
        context.checkpoints().raiseLogStart(partition, () -> {
            LogView now = view;
            boolean isGone = now.segment(now.segmentCount() - 1).segment().log().isGone();
            return isGone ? OptionalLong.empty() : OptionalLong.of(Math.min(offset, now.localStartOffset()));
        });
    }

    /** Call after a rebuild of the producer state. Ends the transactions whose markers were compacted away, and publishes a view. */
    void endCompactedTransactions() throws IOException {
        publish();
        ProducerReplay.endCompactedTransactions(
                producers, view, context.checkpoints().cleanedTo(partition));
        publish();
    }

    /** Charges this log's producers to the heap's account. */
    public void producersChanged(long nowMs) {
        producers.setTime(nowMs);
        producerMemory.update(producers);
    }

    /** The marks that retention goes by. */
    Arrivals arrivalsInForce() {
        return config.retainsByArrival() ? arrivals.arrivals() : Arrivals.NONE;
    }

    /** Adds the marks of another copy of the log. They are stored before the next record. */
    public void addArrivals(Arrivals theirs) {
        if (!theirs.isEmpty()) {
            arrivals.change(arrivals.arrivals().and(theirs));
        }
    }

    public LeaderEpochs epochs() {
        return epochs;
    }

    /** Forgets a last epoch that has no records. The next {@link #writeEpochs} makes that durable, or a power failure would give it the next records. */
    public void dropEmptyEpoch() {
        changeEpochs(epochs.truncateFromEnd(endOffset));
        hasDroppedEpoch |= epochsUnwritten;
    }

    /** Changes the epochs in memory. The next {@link #writeEpochs} checkpoints them. */
    public void changeEpochs(LeaderEpochs changed) {
        if (!changed.equals(epochs)) {
            epochs = changed;
            epochsUnwritten = true;
        }
    }

    /**
     * Moves the local start forward. The epoch checkpoint keeps its older entries, which loading drops: replacing the file
     * would make the next append wait for the disk.
     */
    public void advanceStart(long offset) {
        startOffset = Math.max(startOffset, offset);
        sealed.forgetHolesBelow(startOffset);
        epochs = epochs.truncateFromStart(logStart());
        arrivals.startAt(logStart());
    }

    /** Moves the start offset up to the first segment, because the earlier segments are lost. */
    public void startAtFirstSegment() {
        highWatermark = Math.max(highWatermark, segments.firstOffset());
        advanceStart(segments.firstOffset());
        publish();
    }

    /** The first offset that may be read, from the disk or from tiered storage. */
    public long logStart() {
        return LogView.logStart(startOffset, tier);
    }

    /** Sets the range that tiered storage holds; null if the log is not tiered. */
    public void setTier(@Nullable TieredRange range) {
        tier = range == null ? null : new TieredView.Link(range, config, replay);
        advanceStart(range == null ? startOffset : Math.min(range.start(), highWatermark));
    }

    /** Deletes the leader epoch checkpoint, and replaces the epochs in memory. */
    void replaceEpochs(LeaderEpochs next) throws IOException {
        epochFile.delete();
        epochs = next;
        epochsUnwritten = true;
    }

    /** Makes these epochs current, and writes the checkpoint unless it already has them. */
    public void writeEpochs(LeaderEpochs next) throws IOException {
        if (epochsUnwritten || !next.equals(epochs)) {
            // A tiered log fsyncs the file, because recovery cannot read the older epochs from local batches.
            epochFile.write(next, config.tier().enabled() || hasDroppedEpoch);
            if (hasDroppedEpoch) {
                context.disk().syncDirectory(directory);
                hasDroppedEpoch = false;
            }
            flush.epochsChanged();
            epochs = next;
            epochsUnwritten = false;
        }
    }

    /** Checkpoints the current epochs. On a full disk that is left to the next append, which fails if it cannot do it. */
    public void tryWriteEpochs() {
        try {
            writeEpochs(epochs);
        } catch (IOException failure) {
            failUnlessOutOfSpace("writing the leader epochs", failure);
        }
    }

    /** Fsyncs a pending truncation before a new record or leader epoch. An owner that must not block flushes the log first. */
    public void forceCut() {
        try {
            flush.forceCut(segments);
        } catch (IOException failure) {
            throw failed("forcing a truncation", failure);
        }
    }

    /** Whether the checkpoint holds the epochs of this view; from any thread. */
    public boolean epochFileHolds(LogView shown) throws IOException {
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

    /** Rewrites the leader epoch checkpoint if it was changed on disk, and returns whether it was. */
    public boolean restoreEpochFile() throws IOException {
        boolean changed = !epochsUnwritten && !epochFileHolds(view);
        epochsUnwritten |= changed;
        writeEpochs(epochs);
        return changed;
    }

    /** Stores the copied gaps. On a full disk the old ones stay in effect. */
    public void setGaps(CopiedGaps next) {
        try {
            if (!next.equals(notes.gaps())) {
                notes.setGaps(next);
            }
        } catch (IOException failure) {
            failUnlessOutOfSpace("noting the copied gaps", failure);
        }
    }

    /** A number that is unique among the segment swaps of this log. */
    public long nextReplacement() {
        replacements++;
        return replacements;
    }

    /** Publishes a view of the current state. */
    public void publish() {
        publish(segments.sealedViews(), segments.active().view());
    }

    /** Publishes a view with only these segments. */
    void publish(SegmentView[] sealedViews, SegmentView active) {
        view = newView(sealedViews, active);
    }

    public StorageException failed(String what, IOException failure) {
        return new StorageException(directory + ": " + what + " failed", failure);
    }

    /** Counts the failure if the disk is full, and otherwise throws a {@link StorageException}. A full disk leaves the log unchanged. */
    public void failUnlessOutOfSpace(String what, IOException failure) {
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
                notes.gaps(),
                arrivalsInForce());
    }
}
