package io.ottla.storage.repair;

import io.ottla.storage.LogNotes;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.Io;
import io.ottla.storage.disk.OpenFile;
import io.ottla.storage.disk.ReadFailedException;
import io.ottla.storage.loading.SwapRecovery;
import io.ottla.storage.segment.BatchCursor;
import io.ottla.storage.segment.Hole;
import io.ottla.storage.segment.Hole.DamagedBytes;
import io.ottla.storage.segment.Segment;
import io.ottla.storage.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes the files of a {@link LogSalvage}. After a crash at any point, each segment is the old one or the new one. */
record SalvagedSegments(Disk disk, Path directory, List<SurveyedSegment> damaged, Map<Hole, HoleFilling> fillings) {
    private static final int SECTOR_BYTES = 4096;

    /** Copies the damaged bytes into this new folder, if there are any. Zeros stand for those that cannot be read. */
    Optional<Path> keepDamage(Path folder) throws IOException {
        for (SurveyedSegment part : damaged) {
            for (DamagedBytes hole : part.holes()) {
                if (hole.start() < hole.end()) {
                    disk.createPrivateDirectory(folder);
                    keep(part.segment(), hole, SegmentFiles.path(folder, hole.from(), SegmentFiles.LOG));
                    disk.syncDirectory(folder);
                    disk.syncDirectory(Objects.requireNonNull(folder.getParent()));
                }
            }
        }
        return Optional.of(folder).filter(disk::exists);
    }

    private void keep(Segment segment, DamagedBytes hole, Path file) throws IOException {
        try (FileChannel target = disk.open(file, Disk.Mode.CREATE)) {
            for (long at = hole.start(); at < hole.end(); at += SECTOR_BYTES) {
                int end = (int) Math.min(hole.end(), at + SECTOR_BYTES);
                try {
                    copy(segment, (int) at, end, target);
                } catch (ReadFailedException unreadable) {
                    Io.writeFully(target, ByteBuffer.allocate(end - (int) at), target.size());
                }
            }
            Io.force(target, file);
        }
    }

    /** Puts the new segments in place as a compaction does, without indexes, and writes these snapshots. */
    void replace(LogNotes notes, Map<Long, ByteBuffer> snapshots) throws IOException {
        for (SurveyedSegment part : damaged) {
            write(part);
            if (!disk.exists(file(part, ""))) {
                // SwapRecovery would take the old index of a missing log file for the new segment's.
                disk.delete(SegmentFiles.path(directory, part.segment().baseOffset(), SegmentFiles.OFFSET_INDEX));
            }
        }
        if (notes.segments().isPresent()) {
            Set<Long> changed =
                    damaged.stream().map(part -> part.segment().baseOffset()).collect(Collectors.toSet());
            notes.setSegmentsDurably(notes.segments().get().withoutSizesOf(changed));
        }
        for (SurveyedSegment part : damaged) {
            part.segment().markGone();
            disk.rename(file(part, SegmentFiles.CLEANED), file(part, SegmentFiles.SWAP));
        }
        disk.syncDirectory(directory);
        for (Map.Entry<Long, ByteBuffer> snapshot : snapshots.entrySet()) {
            AtomicFile.replace(
                    disk,
                    SegmentFiles.path(directory, snapshot.getKey(), SegmentFiles.SNAPSHOT),
                    snapshot.getValue(),
                    true);
        }
        new SwapRecovery(disk, directory).run();
        disk.syncDirectory(directory);
    }

    private Path file(SurveyedSegment part, String suffix) {
        return SegmentFiles.path(directory, part.segment().baseOffset(), SegmentFiles.LOG + suffix);
    }

    private void write(SurveyedSegment part) throws IOException {
        Path file = file(part, SegmentFiles.CLEANED);
        try (FileChannel target = disk.open(file, Disk.Mode.CREATE)) {
            int at = 0;
            for (DamagedBytes hole : part.holes()) {
                copy(part.segment(), at, hole.start(), target);
                for (ByteBuffer batch :
                        Objects.requireNonNull(fillings.get(hole)).batches()) {
                    Io.writeFully(target, batch, target.size());
                }
                at = hole.end();
            }
            copy(part.segment(), at, part.segment().size(), target);
            Io.force(target, file);
        }
    }

    /** Appends these bytes of the segment to the target. */
    private static void copy(Segment segment, int start, int end, FileChannel target) throws IOException {
        for (long at = start; at < end; at += BatchCursor.SCAN_WINDOW) {
            ByteBuffer window = ByteBuffer.allocate((int) Math.min(BatchCursor.SCAN_WINDOW, end - at));
            OpenFile source = segment.log().acquire();
            try {
                Io.readFully(source.channel(), window, at);
            } finally {
                source.release();
            }
            Io.writeFully(target, window.flip(), target.size());
        }
    }
}
