package io.ottla.storage;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.disk.StorageException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Puts a compacted segment in the place of others. Used by the log's single writer.
 *
 * <pre>
 *   X.index.cleaned -> X.index.swap ... X.log.cleaned -> X.log.swap     from here on the new segment counts
 *   X.index -> X.index.1.deleted    ... X.log -> X.log.1.deleted        readers go on in these
 *   X.index.swap -> X.index         ... X.log.swap -> X.log             done; a new view is published
 * </pre>
 *
 * A crash before the first {@code .log.swap} discards the work, one after it finishes it: see {@link SwapRecovery}.
 */
final class SegmentSwap {
    private final LogState log;

    SegmentSwap(LogState log) {
        this.log = log;
    }

    /** Returns the deletion of the old files; empty, and nothing done, where the log is not what it was when the compaction began. */
    Optional<Deletion> replace(CompactedSegment compacted) throws IOException {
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
                Segment.found(log.context, log.directory, compacted.baseOffset(), compacted.writtenMs()));
        log.flush.namesChanged();
        log.publish();
        return Optional.of(new Deletion(
                log.directory + ", " + replaced.size() + " compacted segments",
                log.config.fileDeleteDelayMs(),
                () -> delete(replaced)));
    }

    /** Has the new segment count from now on; false, and nothing done, where the disk is full. */
    private boolean begin(CompactedSegment compacted) throws IOException {
        String written = compacted.compaction().suffix();
        requireWhole(compacted, written);
        try {
            rename(compacted, written, SegmentFiles.SWAP);
            return true;
        } catch (IOException failure) {
            // The log's own file is renamed last: as long as it is not, nothing counts.
            DiskErrors.throwUnlessOutOfSpace(failure);
            compacted.compaction().diskIsFull();
            CompactedSegment.delete(log.context.disk(), log.directory, compacted.baseOffset(), SegmentFiles.SWAP);
            CompactedSegment.delete(log.context.disk(), log.directory, compacted.baseOffset(), written);
            return false;
        }
    }

    /** The segments that it stands for are given up only for a file that is there and has its size. */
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
