package io.ottla.storage;

import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.Io;
import io.ottla.storage.disk.OpenFile;
import io.ottla.storage.disk.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Carries out a {@link LogMend}. After a crash at any point the log has the same hole or a smaller one. Used by the log's single writer. */
final class LogMending {
    private final LogState log;
    private final LogWriter writer;
    private final Disk disk;

    LogMending(LogState log, LogWriter writer) {
        this.log = log;
        this.writer = writer;
        this.disk = log.context.disk();
    }

    /** Returns false, and has done nothing, if the log is not what the mend was made for. */
    boolean apply(LogMend mend, long nowMs) throws IOException {
        if (!mend.view.isCurrent(log.truncations)) {
            return false;
        }
        if (mend instanceof LogMend.Checked checked) {
            return note(checked, nowMs);
        } else if (mend instanceof LogMend.Seal seal) {
            return seal(seal.segment.segment(), nowMs);
        } else if (mend instanceof LogMend.Reindex reindex) {
            return reindex(reindex.segment.segment(), reindex.suffix);
        } else if (mend instanceof LogMend.Epochs epochs) {
            log.writeEpochs(epochs.ofBatches.correct(log.epochs()));
            log.publish();
            return true;
        } else if (mend instanceof LogMend.BatchEpoch batch) {
            return restoreEpoch(batch);
        } else if (mend instanceof LogMend.EpochFile) {
            return log.restoreEpochFile();
        }
        return mend instanceof LogMend.Patch patch ? patch(patch) : refill((LogMend.Refill) mend);
    }

    private boolean note(LogMend.Checked checked, long nowMs) throws IOException {
        Segment segment = log.segments.get(log.segments.floorIndex(checked.segment.baseOffset()));
        if (segment != checked.segment.segment() || !segment.holes().equals(checked.segment.holes())) {
            return false;
        }
        if (segment == log.segments.active()) {
            // Recovery cuts the last segment at its first damage, and new records must not lie behind that.
            new LogRetention(log, writer).tryRoll(nowMs);
        }
        log.sealed.replace(segment.holes(), checked.holes, log.segments);
        log.replayedOverHole &= !log.sealed.holesFrom(log.startOffset).isEmpty();
        log.publish();
        return true;
    }

    private boolean seal(Segment segment, long nowMs) throws IOException {
        if (segment == log.segments.active() && segment.size() > 0) {
            writer.roll(nowMs);
            log.publish();
        }
        return segment != log.segments.active();
    }

    /** Readers of older views find the segment gone, and read again. */
    private boolean reindex(Segment segment, String suffix) throws IOException {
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
            log.segments.replace(index, 1, Segment.found(log.context, log.directory, base, segment.writtenMs()));
            log.publish();
        }
        log.sealed.note(log.segments);
        return true;
    }

    /** Nobody reads these bytes until a check has found them intact. */
    private boolean patch(LogMend.Patch patch) throws IOException {
        Segment segment = log.segments.get(log.segments.floorIndex(
                Objects.requireNonNull(patch.hole.damage()).segment()));
        if (!segment.holes().contains(patch.hole)) {
            return false;
        }
        if (!disk.exists(segment.log().path())) {
            segment.log().evict();
            disk.open(segment.log().path(), Disk.Mode.CREATE).close();
            log.flush.namesChanged();
        }
        overwrite(segment, patch.batches.duplicate(), patch.position);
        return true;
    }

    private boolean restoreEpoch(LogMend.BatchEpoch batch) throws IOException {
        Segment segment = log.segments.get(log.segments.floorIndex(batch.segment.baseOffset()));
        if (segment != batch.segment.segment()) {
            return false;
        }
        overwrite(
                segment,
                ByteBuffer.allocate(Integer.BYTES).putInt(0, batch.epoch),
                batch.position + BatchHeader.LENGTH_OVERHEAD);
        return true;
    }

    private static void overwrite(Segment segment, ByteBuffer bytes, int position) throws IOException {
        OpenFile file = segment.log().acquire();
        try {
            Io.writeFully(file.channel(), bytes, position);
        } finally {
            file.written();
            file.release();
        }
    }

    /** The next opening then reads these segments. */
    private void deleteIndexesFrom(long offset) throws IOException {
        log.replay.deleteSnapshotsAfter(offset);
        for (int index = log.segments.floorIndex(offset); index < log.segments.size(); index++) {
            disk.delete(log.segments.get(index).offsets().path());
        }
        disk.syncDirectory(log.directory);
    }

    private boolean refill(LogMend.Refill refill) throws IOException {
        if (!log.view().holes().contains(refill.hole)) {
            return false;
        }
        log.flush.writeAhead().replacingBelow(refill.hole.to());
        if (refill.outdatesIndexes) {
            deleteIndexesFrom(refill.hole.to());
        }
        long base = refill.segment.baseOffset();
        int before = base < log.segments.firstOffset() ? -1 : log.segments.floorIndex(base);
        boolean replacesStump = before >= 0 && log.segments.get(before).baseOffset() == base;
        if (replacesStump) {
            CompactedSegment.delete(disk, log.directory, base, "");
        } else if (before >= 0) {
            log.segments.get(before).cutStump(base);
            SegmentFiles.force(disk, log.directory, log.segments.get(before).baseOffset(), "");
        }
        rename(base, refill.suffix);
        Segment filled = Segment.found(log.context, log.directory, base, refill.segment.writtenMs());
        if (replacesStump) {
            log.segments.get(before).markGone();
        }
        log.segments.replace(replacesStump ? before : before + 1, replacesStump ? 1 : 0, filled);
        log.sealed.replace(List.of(refill.hole), refill.rest, log.segments);
        log.flush.namesChanged();
        if (refill.outdatesIndexes) {
            disk.syncDirectory(log.directory);
            // No reader may see the new records beside the old transaction indexes.
            throw new StorageException(log.directory + ": a repair has brought transactions back;"
                    + " opening the log again to index those from offset " + refill.hole.to());
        }
        if (refill.rest.isEmpty() && !log.replay.hasSnapshot(refill.hole.to())) {
            // They were rebuilt without the hole's batches.
            log.producers = log.replay.load(log.segments, log.endOffset);
        }
        log.publish();
        if (!refill.rest.isEmpty()) {
            // Without it, the repair of the rest would read all new segments again.
            log.replay.writeSnapshot(refill.producers, refill.rest.get(0).from());
        }
        return true;
    }

    /** The records get their name last: without their transaction index, aborted ones would pass for committed. */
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
