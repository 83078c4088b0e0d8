package io.ottla.storage;

import io.ottla.storage.config.LogConfig;
import io.ottla.storage.disk.ForceFailedException;
import io.ottla.storage.disk.OpenFile;
import io.ottla.storage.segment.PartitionMetadataFile;
import io.ottla.storage.segment.Segment;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.segment.SegmentList;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which part of a log is durable and which still needs an fsync. Owned by the log's single writer;
 * {@link #flushedOffset} is for any thread.
 */
public final class LogFlush {
    private final LogContext context;
    private final Path directory;
    private final Path epochFile;
    private final UnforcedCut cut;
    private final LogWriteAhead writeAhead;
    private volatile long flushedOffset;

    /** The base offset of the first segment that may have unflushed files: the one that was active when the last flush began. */
    private volatile long unforcedBase;

    private boolean identityUnforced;
    private boolean namesUnforced;
    private boolean epochsUnforced;
    private boolean arrivalsUnforced;
    private boolean written;

    /** A durable log's start offset on disk, while a higher one waits for a flush; otherwise {@code Long.MAX_VALUE}. */
    private long forcedStart = Long.MAX_VALUE;

    /** Counts the changes that an fsync of the active segment does not cover. */
    private final AtomicLong folderChanges = new AtomicLong();

    /** Whether a producer's batch has arrived during the last flush. */
    private boolean hadSeveralInFlight;

    private long lastFlushMs;
    private final List<FlushTicket> handedOut = new ArrayList<>();
    private final WriteBehind writeBehind = new WriteBehind();

    LogFlush(
            LogContext context,
            Path directory,
            Path epochFile,
            LogNotes notes,
            long flushedOffset,
            long unforcedBase,
            long nowMs) {
        this.context = context;
        this.directory = directory;
        this.epochFile = epochFile;
        this.cut = new UnforcedCut(notes);
        this.writeAhead = new LogWriteAhead(context, directory);
        this.flushedOffset = flushedOffset;
        this.unforcedBase = unforcedBase;
        this.lastFlushMs = nowMs;
        // A power failure may lose the folder of a log that was never flushed, so the first flush covers it too.
        this.identityUnforced = flushedOffset == 0;
    }

    /** All records below this offset are on disk, in their segments or in the write-ahead log. */
    public long flushedOffset() {
        return flushedOffset;
    }

    /**
     * The offset at which recovery must begin. It lies in the first segment whose indexes are not fsynced, even if all its records are.
     * Recovery rebuilds the indexes from that segment on, and trusts the earlier ones.
     */
    public long recoveryPoint() {
        long flushed = flushedOffset;
        return flushed <= unforcedBase ? flushed : Math.max(unforcedBase, flushed - 1);
    }

    /** Whether anything was written since the log was opened, or by the recovery that opened it. */
    public boolean isWritten() {
        return written;
    }

    void appended(int bytes, long nowMs) {
        writeBehind.appended(bytes, nowMs);
        written = true;
    }

    /** Counts an append of a producer, who waits for its flush. */
    public void produced() {
        hadSeveralInFlight |= isUnderWay();
    }

    /** Any thread. */
    long folderChanges() {
        return folderChanges.get();
    }

    /** Makes the next flush fsync the folder, because files were created, renamed or deleted. */
    public void namesChanged() {
        folderChanges.incrementAndGet();
        namesUnforced = true;
        written = true;
    }

    /** Records that a durable log's start offset has moved up from this offset in memory only. The next flush checkpoints it. */
    public void startMovesFrom(long offset) {
        forcedStart = Math.min(forcedStart, offset);
    }

    /** The log start offset that a power failure would restore; {@code Long.MAX_VALUE} if no newer one waits for a flush. */
    public long forcedStart() {
        return forcedStart;
    }

    public boolean isStartUnforced() {
        return forcedStart != Long.MAX_VALUE;
    }

    void arrivalsChanged() {
        folderChanges.incrementAndGet();
        arrivalsUnforced = true;
        written = true;
    }

    void epochsChanged() {
        folderChanges.incrementAndGet();
        epochsUnforced = true;
    }

    /**
     * Lowers the flushed offset after a truncation.
     *
     * @param cutSegment the base offset of the truncated segment. Until that segment is fsynced, a power failure may restore its old tail,
     *     even if another segment follows it
     */
    void truncated(long endOffset, long cutSegment) {
        flushedOffset = Math.min(flushedOffset, endOffset);
        unforcedBase = Math.min(unforcedBase, cutSegment);
        written = true;
    }

    public UnforcedCut cut() {
        return cut;
    }

    public LogWriteAhead writeAhead() {
        return writeAhead;
    }

    /** Fsyncs a pending truncation on this thread, unless a flush has done so. */
    void forceCut(SegmentList segments) throws IOException {
        if (!cut.isPending()) {
            return;
        }
        for (int index = firstUnforced(segments); index < segments.size(); index++) {
            force(segments.get(index));
        }
        context.disk().syncDirectory(directory);
        cut.forced();
    }

    private static void force(Segment segment) {
        OpenFile file = segment.log().acquire();
        try {
            file.force();
        } catch (IOException failure) {
            throw new ForceFailedException(segment.log().path() + ": fsync failed", failure);
        } finally {
            file.release();
        }
    }

    private int firstUnforced(SegmentList segments) {
        return segments.floorIndex(Math.min(flushedOffset, unforcedBase));
    }

    public boolean isDue(SegmentList segments, long endOffset, LogConfig config, long nowMs) {
        // If the clock was set back, flushes must not wait until it has caught up.
        lastFlushMs = Math.min(lastFlushMs, nowMs);
        return isFullFlushDue(endOffset, config, nowMs)
                || segments.active().baseOffset() > Math.min(flushedOffset, unforcedBase);
    }

    public boolean isFullFlushDue(long endOffset, LogConfig config, long nowMs) {
        long unflushed = endOffset - flushedOffset;
        return cut.isPending()
                || isStartUnforced()
                || (unflushed > 0
                        && (unflushed >= config.flushMessages()
                                || nowMs - lastFlushMs >= config.flushMs()
                                || writeBehind.isDue(nowMs)));
    }

    /** Prepares a flush of the sealed segments only, because the file system can block appends to a file during its write-back. */
    public FlushTicket prepareSealed(SegmentList segments, long truncations, long nowMs) {
        writeBehind.flushStarted(segments.active().size(), nowMs);
        int sealed = segments.size() - 1;
        return prepare(segments, segments.active().baseOffset(), truncations, sealed, sealed, null);
    }

    public FlushTicket prepare(SegmentList segments, long endOffset, long truncations, long nowMs) {
        return prepareAll(segments, endOffset, truncations, nowMs, null);
    }

    /** Prepares a flush of all records. It uses the write-ahead log if only a small tail of the active segment is unflushed. */
    public FlushTicket prepareAwaited(LogState log, long nowMs) throws IOException {
        Segment active = log.segments.active();
        namesUnforced |= writeAhead.stamp(active);
        boolean onlyRecords = !isFolderUnforced() && !isStartUnforced() && !isUnderWay();
        FlushReach reach = new FlushReach(log, hadSeveralInFlight);
        hadSeveralInFlight = false;
        LogWriteAhead.Part part = writeAhead.prepare(active, reach, onlyRecords);
        FlushTicket ticket = prepareAll(log.segments, log.endOffset, log.truncations.count(), nowMs, part);
        ticket.include(reach);
        return ticket;
    }

    private boolean isUnderWay() {
        for (FlushTicket ticket : handedOut) {
            if (!ticket.isOver()) {
                return true;
            }
        }
        return false;
    }

    private FlushTicket prepareAll(
            SegmentList segments, long endOffset, long truncations, long nowMs, LogWriteAhead.@Nullable Part part) {
        lastFlushMs = nowMs;
        writeBehind.flushStarted(0, nowMs);
        return prepare(segments, endOffset, truncations, segments.size(), segments.size() - 1, part);
    }

    private boolean isFolderUnforced() {
        return namesUnforced || epochsUnforced || arrivalsUnforced || identityUnforced || cut.isPending();
    }

    /** Prepares a flush that includes the active segment's indexes, because a start after a clean shutdown trusts them. */
    public FlushTicket prepareClosing(SegmentList segments, long endOffset, long truncations) {
        return prepare(segments, endOffset, truncations, segments.size(), segments.size(), null);
    }

    /** Call on close. Waits for running flushes and throws if one failed. Cancels the others, and marks their files as unflushed. */
    public void awaitHandedOut() {
        for (FlushTicket ticket : handedOut) {
            if (!ticket.awaitOrVoid()) {
                epochsUnforced = true;
                arrivalsUnforced = true;
                identityUnforced |= ticket.isFolderNew();
            }
        }
        handedOut.clear();
    }

    /** Records a completed flush. The ticket must have been prepared after the last truncation. */
    public void flushed(FlushTicket ticket) throws IOException {
        flushedOffset = Math.max(flushedOffset, ticket.endOffset());
        unforcedBase = Math.max(unforcedBase, ticket.indexedTo());
        writeAhead.flushed(ticket);
        FlushTicket.NewStart start = ticket.newStart();
        if (start != null) {
            forcedStart = start.offset() < start.log().startOffset ? start.offset() : Long.MAX_VALUE;
        }
        cut.forced();
    }

    private FlushTicket prepare(
            SegmentList segments,
            long endOffset,
            long truncations,
            int logsUpTo,
            int indexesUpTo,
            LogWriteAhead.@Nullable Part part) {
        List<OpenFile> logs = new ArrayList<>();
        List<Path> smallFiles = new ArrayList<>();
        int first = firstUnforced(segments);
        acquire(segments, first, logsUpTo, logs);
        for (int index = first; index < segments.size(); index++) {
            Segment segment = segments.get(index);
            if (index < indexesUpTo) {
                smallFiles.add(segment.offsets().path());
                smallFiles.add(segment.times().path());
                smallFiles.add(segment.aborted().path());
            }
            if (namesUnforced) {
                // The snapshot may be the only record of producers whose batches are already deleted.
                smallFiles.add(SegmentFiles.path(directory, segment.baseOffset(), SegmentFiles.SNAPSHOT));
            }
        }
        if (epochsUnforced) {
            smallFiles.add(epochFile);
        }
        if (arrivalsUnforced) {
            smallFiles.add(directory.resolve(ArrivalsFile.NAME));
        }
        if (identityUnforced) {
            smallFiles.add(directory.resolve(PartitionMetadataFile.NAME));
        }
        FlushTicket ticket = new FlushTicket(
                context.disk(),
                context.root(),
                directory,
                endOffset,
                indexesUpTo == segments.size() ? endOffset : segments.active().baseOffset(),
                truncations,
                logs,
                smallFiles,
                isFolderUnforced(),
                identityUnforced,
                part);
        epochsUnforced = false;
        arrivalsUnforced = false;
        identityUnforced = false;
        namesUnforced = false;
        handedOut.removeIf(FlushTicket::isOver);
        handedOut.add(ticket);

        return ticket;
    }

    /** Acquires the log files of all segments in the range, or none of them if one fails. */
    private static void acquire(SegmentList segments, int first, int end, List<OpenFile> logs) {
        boolean all = false;
        try {
            for (int index = first; index < end; index++) {
                logs.add(segments.get(index).log().acquire());
            }
            all = true;
        } finally {
            if (!all) {
                logs.forEach(OpenFile::release);
            }
        }
    }
}
