package io.ottla.storage;

import io.ottla.storage.config.LogConfig;
import io.ottla.storage.disk.ForceFailedException;
import io.ottla.storage.disk.OpenFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which part of a log is durable and which still needs an fsync. Owned by the log's single writer;
 * {@link #flushedOffset} is for any thread.
 */
final class LogFlush {
    private final LogContext context;
    private final Path directory;
    private final Path epochFile;
    private final UnforcedCut cut;
    private final LogWriteAhead writeAhead;
    private volatile long flushedOffset;

    /** Where the first segment starts of which not all files may be on the disk as they are: the one that was active when the last flush began. */
    private volatile long unforcedBase;

    private boolean identityUnforced;
    private boolean namesUnforced;
    private boolean epochsUnforced;
    private boolean written;

    /** The start that a power failure would bring back, while a durable log has a later one; otherwise the largest long. */
    private long forcedStart = Long.MAX_VALUE;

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
        // A log that was never flushed may be lost by name; with its first flush it must not be.
        this.identityUnforced = flushedOffset == 0;
    }

    /** All records below are on the disk, in their segments or in the write-ahead log. */
    long flushedOffset() {
        return flushedOffset;
    }

    /**
     * Where recovery has to begin: in a segment whose indexes are not on the disk, also when all its records are. It makes those anew from the segment of
     * this offset on, and believes those before.
     */
    long recoveryPoint() {
        long flushed = flushedOffset;
        return flushed <= unforcedBase ? flushed : Math.max(unforcedBase, flushed - 1);
    }

    /** Whether anything was written since the log was opened, or by the recovery that opened it. */
    boolean isWritten() {
        return written;
    }

    void appended(int bytes, long nowMs) {
        writeBehind.appended(bytes, nowMs);
        written = true;
    }

    /** Files were created, renamed or deleted. */
    void namesChanged() {
        namesUnforced = true;
        written = true;
    }

    /** Records of a durable log have been deleted from this offset on, without their files. */
    void startMovesFrom(long offset) {
        forcedStart = Math.min(forcedStart, offset);
    }

    /** No power failure brings back records below the lower of this and the log's start. */
    long forcedStart() {
        return forcedStart;
    }

    boolean isStartUnforced() {
        return forcedStart != Long.MAX_VALUE;
    }

    void epochsChanged() {
        epochsUnforced = true;
    }

    /**
     * The log ends here now.
     *
     * @param cutSegment where the segment starts that was cut. Until that is forced its old tail may come back, also when another segment starts right
     *     behind it
     */
    void truncated(long endOffset, long cutSegment) {
        flushedOffset = Math.min(flushedOffset, endOffset);
        unforcedBase = Math.min(unforcedBase, cutSegment);
        written = true;
    }

    UnforcedCut cut() {
        return cut;
    }

    LogWriteAhead writeAhead() {
        return writeAhead;
    }

    /** Forces a cut on this thread, unless a flush has done so. */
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

    boolean isDue(SegmentList segments, long endOffset, LogConfig config, long nowMs) {
        // A clock that was set back must not hold flushes up until it has caught up.
        lastFlushMs = Math.min(lastFlushMs, nowMs);
        return isFullFlushDue(endOffset, config, nowMs)
                || segments.active().baseOffset() > Math.min(flushedOffset, unforcedBase);
    }

    boolean isFullFlushDue(long endOffset, LogConfig config, long nowMs) {
        long unflushed = endOffset - flushedOffset;
        return cut.isPending()
                || isStartUnforced()
                || (unflushed > 0
                        && (unflushed >= config.flushMessages()
                                || nowMs - lastFlushMs >= config.flushMs()
                                || writeBehind.isDue(nowMs)));
    }

    /** Leaves the active segment out, because the file system can block appends to a file while it writes that file back. */
    FlushTicket prepareSealed(SegmentList segments, long truncations, long nowMs) {
        writeBehind.flushStarted(segments.active().size(), nowMs);
        int sealed = segments.size() - 1;
        return prepare(segments, segments.active().baseOffset(), truncations, sealed, sealed, null);
    }

    FlushTicket prepare(SegmentList segments, long endOffset, long truncations, long nowMs) {
        return prepareAll(segments, endOffset, truncations, nowMs, null);
    }

    /** As {@link #prepare}, through the write-ahead log if a few records are all that needs a flush. */
    FlushTicket prepareAwaited(SegmentList segments, long endOffset, long truncations, long nowMs) throws IOException {
        namesUnforced |= writeAhead.stamp(segments.active());
        boolean onlyRecords =
                !isFolderUnforced() && !isStartUnforced() && handedOut.stream().allMatch(FlushTicket::isOver);
        return prepareAll(segments, endOffset, truncations, nowMs, writeAhead.prepare(segments.active(), onlyRecords));
    }

    private FlushTicket prepareAll(
            SegmentList segments, long endOffset, long truncations, long nowMs, LogWriteAhead.@Nullable Part part) {
        lastFlushMs = nowMs;
        writeBehind.flushStarted(0, nowMs);
        return prepare(segments, endOffset, truncations, segments.size(), segments.size() - 1, part);
    }

    private boolean isFolderUnforced() {
        return namesUnforced || epochsUnforced || identityUnforced || cut.isPending();
    }

    /** As {@link #prepare}, with the indexes of the active segment: after a clean shutdown they are believed. */
    FlushTicket prepareClosing(SegmentList segments, long endOffset, long truncations) {
        return prepare(segments, endOffset, truncations, segments.size(), segments.size(), null);
    }

    /** The log is being closed: waits for forcing that is under way, and notes what nobody will force any more. Throws what that threw. */
    void awaitHandedOut() {
        for (FlushTicket ticket : handedOut) {
            if (!ticket.awaitOrVoid()) {
                epochsUnforced = true;
                identityUnforced |= ticket.isFolderNew();
            }
        }
        handedOut.clear();
    }

    /** Notes that everything in the ticket has been forced. It was prepared after the last cut. */
    void flushed(FlushTicket ticket) throws IOException {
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
                // What it tells of producers may be told nowhere else: their batches may be deleted already.
                smallFiles.add(SegmentFiles.path(directory, segment.baseOffset(), SegmentFiles.SNAPSHOT));
            }
        }
        if (epochsUnforced) {
            smallFiles.add(epochFile);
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
        identityUnforced = false;
        namesUnforced = false;
        handedOut.removeIf(FlushTicket::isOver);
        handedOut.add(ticket);

        return ticket;
    }

    /** Takes the files of all segments in the range, or none. */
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
