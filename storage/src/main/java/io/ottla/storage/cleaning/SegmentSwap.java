package io.ottla.storage.cleaning;

import io.ottla.storage.LogState;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.segment.Deletion;
import io.ottla.storage.segment.Segment;
import io.ottla.storage.segment.SegmentFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Puts a compacted segment in the place of others. Used by the log's single writer.
 *
 * <pre>
 *   X.index.cleaned -> X.index.swap ... X.log.cleaned -> X.log.swap     the commit point
 *   X.index -> X.index.1.deleted    ... X.log -> X.log.1.deleted        older views still read these
 *   X.index.swap -> X.index         ... X.log.swap -> X.log             done; a new view is published
 * </pre>
 *
 * After a crash, {@code SwapRecovery} finishes the swap if the {@code .log.swap} file exists, and otherwise discards it.
 */
public final class SegmentSwap {
    private final LogState log;

    public SegmentSwap(LogState log) {
        this.log = log;
    }

    /** Returns the deletion of the old files. Returns empty, and changes nothing, if the log has changed since the compaction began. */
    public Optional<Deletion> replace(CompactedSegment compacted) throws IOException {
        LogCompaction compaction = compacted.compaction();
        List<Segment> replaced = compacted.replaced();
        int index = log.segments.indexOf(replaced);
        if (index < 0
                || !log.view().holes().isEmpty()
                || compaction.truncations() != log.truncations.count()
                || compaction.firstOffset() != log.segments.firstOffset()
                || !compacted.decide()) {
            return Optional.empty();
        }
        log.flush
                .writeAhead()
                .replacingBelow(log.segments.get(index + replaced.size()).baseOffset());
        if (!begin(compacted)) {
            return Optional.empty();
        }
        String aside = "." + log.nextReplacement() + SegmentFiles.DELETED;
        for (Segment segment : replaced) {
            segment.moveAside(aside);
        }
        for (Segment segment : replaced.subList(1, replaced.size())) {
            log.context.disk().delete(SegmentFiles.path(log.directory, segment.baseOffset(), SegmentFiles.SNAPSHOT));
        }
        rename(compacted, SegmentFiles.SWAP, "");
        log.segments.replace(
                index,
                replaced.size(),
                Segment.found(
                        log.context.disk(),
                        log.context.handles(),
                        log.directory,
                        compacted.baseOffset(),
                        compacted.writtenMs()));
        log.flush.namesChanged();
        log.publish();
        return Optional.of(new Deletion(
                log.directory + ", " + replaced.size() + " compacted segments",
                log.config.fileDeleteDelayMs(),
                () -> delete(replaced)));
    }

    /** Commits the swap by renaming the new files to {@code .swap}. On a full disk, discards them and returns false. */
    private boolean begin(CompactedSegment compacted) throws IOException {
        String written = compacted.compaction().suffix();
        requireWhole(compacted, written);
        try {
            rename(compacted, written, SegmentFiles.SWAP);
            return true;
        } catch (IOException failure) {
            // The log file is renamed last, so the swap is not committed yet.
            DiskErrors.throwUnlessOutOfSpace(failure);
            compacted.compaction().diskIsFull();
            CompactedSegment.delete(log.context.disk(), log.directory, compacted.baseOffset(), SegmentFiles.SWAP);
            CompactedSegment.delete(log.context.disk(), log.directory, compacted.baseOffset(), written);
            return false;
        }
    }

    /** Checks that the new log file exists and has its expected size, before the old segments are given up. */
    private void requireWhole(CompactedSegment compacted, String suffix) throws IOException {
        Path file = SegmentFiles.path(log.directory, compacted.baseOffset(), SegmentFiles.LOG + suffix);
        try (FileChannel channel = log.context.disk().open(file, Disk.Mode.READ)) {
            if (channel.size() != compacted.bytes()) {
                throw new StorageException(file + ": the compacted segment has " + channel.size() + " bytes, expected "
                        + compacted.bytes() + "; the log stays as it is");
            }
        }
    }

    private void rename(CompactedSegment compacted, String from, String to) throws IOException {
        long base = compacted.baseOffset();
        for (String kind : SegmentFiles.OF_COMPACTION) {
            if (compacted.has(kind)) {
                log.context
                        .disk()
                        .rename(
                                SegmentFiles.path(log.directory, base, kind + from),
                                SegmentFiles.path(log.directory, base, kind + to));
            }
        }
    }

    private void delete(List<Segment> replaced) {
        for (Segment segment : replaced) {
            try {
                segment.deleteFiles(log.context.disk());
            } catch (IOException failure) {
                throw new StorageException(segment.log().path() + ": cannot be deleted", failure);
            }
        }
    }
}
