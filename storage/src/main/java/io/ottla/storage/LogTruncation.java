package io.ottla.storage;

import io.ottla.storage.checkpoint.DirectoryCheckpoints;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.OpenFile;
import io.ottla.storage.epoch.LeaderEpochs;
import io.ottla.storage.segment.BatchCursor;
import io.ottla.storage.segment.Hole;
import io.ottla.storage.segment.Segment;
import io.ottla.storage.segment.SegmentDeletion;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.segment.SegmentView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Truncates a log in a crash-safe order: publish the shorter view, lower the checkpoints, then truncate the files. The next flush makes the
 * truncation durable ({@link UnforcedCut}). Used by the log's single writer.
 */
public final class LogTruncation {
    private final LogState log;
    private final @Nullable KeptRecords kept;

    public LogTruncation(LogState log) {
        this(log, null);
    }

    /** With {@code kept}, the removed records are set aside there instead of deleted (safety rule R12). */
    LogTruncation(LogState log, @Nullable KeptRecords kept) {
        this.log = log;
        this.kept = kept;
    }

    /** Removes all records from this offset on. A batch that contains the offset is removed whole. */
    public void truncateTo(long offset) throws IOException {
        if (offset >= log.endOffset) {
            return;
        }
        // A tiered log keeps the snapshot at its first offset, which has the producers of the records in the store.
        if (offset < log.segments.firstOffset() + (log.config.tier().enabled() ? 0 : 1)) {
            restartAt(offset, cutHole(log.startOffset, offset));
            return;
        }
        int index = log.segments.floorIndex(offset);
        // Moving a whole segment needs no room, unlike copying it.
        boolean moves =
                kept != null && index > 0 && offset == log.segments.get(index).baseOffset();
        cutTo(moves ? index - 1 : index, offset);
    }

    private void cutTo(int index, long offset) throws IOException {
        Segment last = log.segments.get(index);
        Cut cut = find(last.view(), offset, log.view().holes());
        if (kept != null) {
            log.flush.writeAhead().leave();
        }
        if (kept != null && cut.position < last.size()) {
            kept.copy(last.view(), cut.position, cut.endOffset);
        }
        List<Hole> left = cutHole(cut.endOffset, offset);
        SegmentView[] before = Arrays.copyOf(log.segments.sealedViews(), index);
        begin(cut.endOffset, left, last.baseOffset(), before, last.view().cutTo(cut.position));
        log.flush.writeAhead().cutting(last.baseOffset(), cut.position);
        List<Segment> behind = log.segments.replaceFrom(index, last);
        if (kept != null) {
            kept.move(behind.subList(1, behind.size()));
        }
        deleteNewestFirst(behind.subList(1, behind.size()));
        last.truncateTo(cut.position, cut.endOffset);
        if (!left.isEmpty()) {
            last.flushIndexes();
            log.segments.add(Segment.create(log.context.handles(), log.directory, log.endOffset, 0));
            log.sealed.replace(left, left, log.segments);
        }
        finish();
    }

    /**
     * The hole that remains between the last intact record and {@code offset}, if any. The log must stay damaged there: a shorter log would
     * look intact, and as leader it would make the followers truncate those records (safety rule R11).
     */
    private List<Hole> cutHole(long intactEnd, long offset) throws IOException {
        long to = log.view().holes().stream()
                .filter(hole -> hole.from() < offset)
                .mapToLong(hole -> Math.min(hole.to(), offset))
                .reduce(intactEnd, Math::max);
        return to == intactEnd ? List.of() : List.of(log.replay.missing(log.segments, intactEnd, to));
    }

    /** Removes all records, and restarts the log at this offset. */
    public void restartAt(long offset) throws IOException {
        restartAt(offset, List.of());
    }

    private void restartAt(long offset, List<Hole> left) throws IOException {
        log.flush.writeAhead().leave();
        if (kept != null && !log.view().holes().isEmpty()) {
            // Move the first segment first, so that a crash leaves a log that visibly lacks its start. A prefix would
            // look intact, and could keep a key without its tombstone.
            kept.moveAhead(log.segments.get(0));
        }
        boolean keepsStart = offset == log.startOffset;
        List<Segment> segments = beginEmpty(offset, left);
        DirectoryCheckpoints checkpoints = log.context.checkpoints();
        if (keepsStart && checkpoints.logStart(log.partition) < offset) {
            // For a moment there is no segment, so only the checkpoint has the log start offset.
            checkpoints.raiseLogStart(log.partition, offset);
        }
        if (kept != null) {
            kept.move(segments);
        }
        deleteNewestFirst(segments);
        if (left.isEmpty()) {
            log.sealed.forget();
        } else {
            log.sealed.forgetSegments();
        }
        // The snapshots describe producers and transactions whose records are gone.
        log.replay.deleteSnapshotsAfter(-1);
        if (left.isEmpty() || log.config.tier().enabled()) {
            // The old epochs would be taken for those of the skipped records, or of the records in the store.
            log.replaceEpochs(LeaderEpochs.EMPTY);
        }
        log.segments.replaceFrom(0, Segment.create(log.context.handles(), log.directory, offset, 0));
        if (!left.isEmpty()) {
            log.sealed.replace(left, left, log.segments);
        }
        log.setGaps(CopiedGaps.NONE);
        finish();
    }

    /**
     * Replaces the log by an empty one with the handover's epochs and producers (safety rule T9). The old epochs are deleted after the old
     * records, and the new epochs are written last. So a crash leaves the old log with its epochs, perhaps shorter, or an empty log that has
     * either the whole handover or no epochs.
     *
     * @param lostFrom the segments with records from this offset on are set aside instead of deleted (safety rule R12)
     */
    public void rebuild(Handover handover, long lostFrom, long nowMs) throws IOException {
        Disk disk = log.context.disk();
        long offset = handover.offset();
        long end = log.endOffset;
        int firstLost = log.segments.floorIndex(lostFrom);
        log.flush.writeAhead().leave();
        List<Segment> segments = beginEmpty(offset, List.of());
        if (lostFrom < end) {
            String why = "the log goes on from tiered storage, which lacks its records at offsets " + lostFrom + " to "
                    + (end - 1);
            KeptRecords.ofCutTail(log.context, log.partition, log.directory, why, nowMs)
                    .move(segments.subList(firstLost, segments.size()));
        }
        deleteNewestFirst(segments);
        log.sealed.forget();
        disk.syncDirectory(log.directory);
        log.replaceEpochs(LeaderEpochs.EMPTY);
        log.replay.deleteSnapshotsAfter(-1);
        disk.syncDirectory(log.directory);
        Path snapshot = SegmentFiles.path(log.directory, offset, SegmentFiles.SNAPSHOT);
        AtomicFile.replaceDurably(
                disk, log.directory, snapshot, handover.producers().duplicate());
        log.segments.replaceFrom(0, Segment.create(log.context.handles(), log.directory, offset, 0));
        disk.syncDirectory(log.directory);
        log.changeEpochs(LeaderEpochs.of(handover.epochs()).truncateFromEnd(offset));
        log.highWatermark = offset;
        finish();
        log.flush.forceCut(log.segments);
    }

    /** Publishes an empty log at this offset, and returns the segments to delete. */
    private List<Segment> beginEmpty(long offset, List<Hole> left) throws IOException {
        log.startOffset = left.isEmpty() ? offset : log.startOffset;
        begin(
                log.startOffset,
                left,
                offset,
                new SegmentView[0],
                log.segments.active().view().cutTo(0));
        return IntStream.range(0, log.segments.size())
                .mapToObj(log.segments::get)
                .toList();
    }

    /** The file position at which a segment is truncated, and the resulting log end offset. */
    private record Cut(int position, long endOffset) {}

    /** The log ends right after the last kept batch, even if the offset lies in a compaction gap. So no gap precedes the next segment. */
    private static Cut find(SegmentView segment, long offset, List<Hole> holes) throws IOException {
        OpenFile file = segment.acquire();
        try {
            long endOffset = segment.baseOffset();
            BatchCursor cursor = segment.cursorNear(file.channel(), offset - 1);
            while (cursor.next() && cursor.lastOffset() < offset) {
                segment.refuseIf(cursor.baseOffset() < endOffset, offset);
                endOffset = cursor.lastOffset() + 1;
            }
            long end = endOffset;
            // Before a hole the file may end within a batch.
            Optional<Hole> atEnd =
                    holes.stream().filter(hole -> hole.from() == end).findFirst();
            if (atEnd.isEmpty()) {
                return new Cut(segment.positionOf(file.channel(), end), end);
            }
            return new Cut(
                    atEnd.get() instanceof Hole.DamagedBytes damage && damage.segment() == segment.baseOffset()
                            ? damage.start()
                            : cursor.position(),
                    end);
        } finally {
            file.release();
        }
    }

    /** Publishes the shorter log and lowers the checkpoints. The log ends at {@code intactEnd}, or after the hole in {@code left}. */
    private void begin(long intactEnd, List<Hole> left, long cutSegment, SegmentView[] sealed, SegmentView active)
            throws IOException {
        long newEnd = left.isEmpty() ? intactEnd : left.get(0).to();
        log.sealed.cutting(intactEnd, left, log.segments);
        log.truncations.begin();
        log.flush.cut().begin();
        log.endOffset = newEnd;
        log.startOffset = Math.min(log.startOffset, newEnd);
        log.highWatermark = Math.max(log.startOffset, Math.min(log.highWatermark, newEnd));
        log.changeEpochs(log.epochs().truncateFromEnd(newEnd));
        log.flush.truncated(intactEnd, cutSegment);
        log.publish(sealed, active);
        log.context.checkpoints().lowerCleaned(log.partition, newEnd);
        log.context.checkpoints().lower(log.partition, log.flush.recoveryPoint(), log.startOffset, log.highWatermark);
    }

    private void finish() throws IOException {
        log.flush.namesChanged();
        log.replay.deleteSnapshotsAfter(log.endOffset);
        log.producers = log.replay.reload(log.segments, log.endOffset);
        long replayedFrom =
                log.replayedOverHole ? log.startOffset : log.segments.active().baseOffset();
        log.replayedOverHole =
                log.sealed.holesFrom(log.startOffset).stream().anyMatch(hole -> hole.to() > replayedFrom);
        log.tryWriteEpochs();
        if (!log.notes.hasUnforcedCut()) {
            // The disk is too full to note the truncation for the next process, so fsync it now.
            log.flush.forceCut(log.segments);
        }
        log.endCompactedTransactions();
    }

    private void deleteNewestFirst(List<Segment> segments) throws IOException {
        List<Segment> newestFirst = new ArrayList<>(segments);
        Collections.reverse(newestFirst);
        SegmentDeletion.of(log.context.disk(), log.directory, newestFirst, 0).run();
    }
}
