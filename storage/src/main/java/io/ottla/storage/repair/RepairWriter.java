package io.ottla.storage.repair;

import io.ottla.storage.LogRetention;
import io.ottla.storage.LogState;
import io.ottla.storage.LogWriter;
import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.cleaning.CompactedSegment;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.Io;
import io.ottla.storage.disk.OpenFile;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.producer.ProducerStates;
import io.ottla.storage.segment.Hole;
import io.ottla.storage.segment.Hole.DamagedBytes;
import io.ottla.storage.segment.Segment;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.segment.SegmentView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/** Applies a {@link RepairChange}. A crash at any point leaves the same hole or a smaller one. Used by the log's single writer. */
public final class RepairWriter {
    private final LogState log;
    private final LogWriter writer;
    private final Disk disk;
    private final long nowMs;

    /**
     * An fsynced segment, with file names that end in {@code suffix}, that fills a hole between segments except for the {@code rest}.
     *
     * @param producers the producer state at the segment's end
     * @param outdatesIndexes whether the later segments were indexed without its transactions
     */
    record Refill(
            Hole hole,
            Segment segment,
            String suffix,
            List<Hole> rest,
            ProducerStates producers,
            boolean outdatesIndexes) {}

    public RepairWriter(LogState log, LogWriter writer, long nowMs) {
        this.log = log;
        this.writer = writer;
        this.disk = log.context.disk();
        this.nowMs = nowMs;
    }

    /** Replaces the segment's known holes by these. Returns false if the segment or its holes have changed since the check. */
    boolean noteHoles(SegmentView checked, List<DamagedBytes> holes) throws IOException {
        Segment segment = log.segments.get(log.segments.floorIndex(checked.baseOffset()));
        if (segment != checked.segment() || !segment.holes().equals(checked.holes())) {
            return false;
        }
        if (segment == log.segments.active()) {
            // Recovery truncates the last segment at its first damage, so new records need a new segment.
            new LogRetention(log, writer).tryRoll(nowMs);
        }
        log.sealed.replace(segment.holes(), holes, log.segments);
        log.replayedOverHole &= !log.sealed.holesFrom(log.startOffset).isEmpty();
        log.publish();
        return true;
    }

    /** Seals the segment, so that its indexes can be replaced. */
    boolean seal(Segment segment) throws IOException {
        if (segment == log.segments.active() && segment.size() > 0) {
            writer.roll(nowMs);
            log.publish();
        }
        return segment != log.segments.active();
    }

    /** Corrects the log's leader epochs to match its batches. */
    boolean correctEpochs(EpochRuns ofBatches) throws IOException {
        log.writeEpochs(ofBatches.correct(log.epochs()));
        log.publish();
        return true;
    }

    /** Renames fsynced indexes with this suffix over those of a sealed segment. Readers of older views find it gone, and retry. */
    boolean reindex(Segment segment, String suffix) throws IOException {
        long base = segment.baseOffset();
        int index = log.segments.floorIndex(base);
        if (log.segments.get(index) != segment || !log.view().holes().isEmpty()) {
            return false;
        }
        segment.markGone();
        try {
            for (String kind :
                    List.of(SegmentFiles.TRANSACTION_INDEX, SegmentFiles.OFFSET_INDEX, SegmentFiles.TIME_INDEX)) {
                rename(base, kind, suffix);
            }
        } finally {
            log.segments.replace(
                    index,
                    1,
                    Segment.found(log.context.disk(), log.context.handles(), log.directory, base, segment.writtenMs()));
            log.publish();
        }
        log.sealed.note(log.segments);
        return true;
    }

    /** Writes another replica's batches into a hole. No reader gets these bytes until a check has found them intact. */
    boolean patch(DamagedBytes hole, int position, ByteBuffer batches) throws IOException {
        Segment segment = log.segments.get(log.segments.floorIndex(hole.segment()));
        if (!segment.holes().contains(hole)) {
            return false;
        }
        if (!disk.exists(segment.log().path())) {
            segment.log().evict();
            disk.open(segment.log().path(), Disk.Mode.CREATE).close();
            log.flush.namesChanged();
        }
        overwrite(segment, batches.duplicate(), position);
        return true;
    }

    /** Overwrites the damaged leader epoch of the batch at this position. */
    boolean restoreEpoch(Segment segment, int position, int epoch) throws IOException {
        if (segment != log.segments.get(log.segments.floorIndex(segment.baseOffset()))) {
            return false;
        }
        overwrite(segment, ByteBuffer.allocate(Integer.BYTES).putInt(0, epoch), position + BatchHeader.LENGTH_OVERHEAD);
        return true;
    }

    private static void overwrite(Segment segment, ByteBuffer bytes, int position) throws IOException {
        OpenFile file = segment.log().acquireToWrite();
        try {
            Io.writeFully(file.channel(), bytes, position);
        } finally {
            file.written();
            file.release();
        }
    }

    /** Deletes the offset indexes and snapshots from this offset on, so that the next opening reindexes those segments. */
    private void deleteIndexesFrom(long offset) throws IOException {
        log.replay.deleteSnapshotsAfter(offset);
        for (int index = log.segments.floorIndex(offset); index < log.segments.size(); index++) {
            disk.delete(log.segments.get(index).offsets().path());
        }
        disk.syncDirectory(log.directory);
    }

    boolean refill(Refill refill) throws IOException {
        if (!log.view().holes().contains(refill.hole())) {
            return false;
        }
        log.flush.writeAhead().replacingBelow(refill.hole().to());
        if (refill.outdatesIndexes()) {
            deleteIndexesFrom(refill.hole().to());
        }
        long base = refill.segment().baseOffset();
        int before = base < log.segments.firstOffset() ? -1 : log.segments.floorIndex(base);
        boolean replacesEmpty = before >= 0 && log.segments.get(before).baseOffset() == base;
        if (replacesEmpty) {
            CompactedSegment.delete(disk, log.directory, base, "");
        } else if (before >= 0) {
            log.segments.get(before).cutPartialBatch(base);
            SegmentFiles.force(disk, log.directory, log.segments.get(before).baseOffset(), "");
        }
        rename(base, refill.suffix());
        Segment filled = Segment.found(
                log.context.disk(),
                log.context.handles(),
                log.directory,
                base,
                refill.segment().writtenMs());
        if (replacesEmpty) {
            log.segments.get(before).markGone();
        }
        log.segments.replace(replacesEmpty ? before : before + 1, replacesEmpty ? 1 : 0, filled);
        log.sealed.replace(List.of(refill.hole()), refill.rest(), log.segments);
        log.flush.namesChanged();
        if (refill.outdatesIndexes()) {
            disk.syncDirectory(log.directory);
            // Fail the log: no reader may see the new records with the old transaction indexes.
            throw new StorageException(log.directory + ": a repair has brought transactions back;"
                    + " opening the log again to index those from offset "
                    + refill.hole().to());
        }
        if (refill.rest().isEmpty() && !log.replay.hasSnapshot(refill.hole().to())) {
            // The producer state was rebuilt without the hole's batches.
            log.producers = log.replay.load(log.segments, log.endOffset);
        }
        log.publish();
        if (!refill.rest().isEmpty()) {
            // Without this snapshot, the repair of the rest would read all new segments again.
            log.replay.writeSnapshot(refill.producers(), refill.rest().get(0).from());
        }
        return true;
    }

    /** Renames the log file last: without its transaction index, aborted records would look committed. */
    private void rename(long base, String suffix) throws IOException {
        for (String kind : SegmentFiles.OF_COMPACTION) {
            if (kind.equals(SegmentFiles.LOG)) {
                disk.syncDirectory(log.directory);
            }
            rename(base, kind, suffix);
        }
    }

    private void rename(long base, String kind, String suffix) throws IOException {
        Path written = SegmentFiles.path(log.directory, base, kind + suffix);
        Path target = SegmentFiles.path(log.directory, base, kind);
        if (disk.exists(written)) {
            disk.rename(written, target);
        } else {
            disk.delete(target);
        }
    }
}
