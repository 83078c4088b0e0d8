package io.ottla.storage;

import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.OpenFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The intact batches behind the damage that a recovery has met in a segment. Each run of them can become a segment of its own, so that
 * the damage is a hole between segments and costs no other record (safety rule R11).
 */
final class SegmentSplit {
    private final SegmentView whole;
    private final List<Hole> holes;
    private final List<Run> runs = new ArrayList<>();

    /** Intact batches in these bytes of the file. The first has this offset. */
    private record Run(long offset, int start, int end) {}

    /**
     * Reads the file from the damage on.
     *
     * @param position where the damage begins, and the batch of {@code offset} was due
     * @param nextBase where the next segment begins; the largest long for the last one
     */
    SegmentSplit(SegmentView whole, int position, long offset, long nextBase) throws IOException {
        this.whole = whole;
        OpenFile file = whole.acquire();
        try {
            holes = new SegmentCheck(whole, file.channel(), nextBase, bytes -> {}).findHolesFrom(position, offset);
            for (int index = 0; index < holes.size(); index++) {
                int start = damage(holes.get(index)).end();
                int end =
                        index + 1 < holes.size() ? damage(holes.get(index + 1)).start() : whole.size();
                if (start < end) {
                    runs.add(new Run(holes.get(index).to(), start, end));
                }
            }
        } finally {
            file.release();
        }
    }

    private static Hole.Damage damage(Hole hole) {
        return Objects.requireNonNull(hole.damage());
    }

    /** False where only the offsets or the epoch of the last batch are in doubt. */
    boolean hasDamagedBytes() {
        return !holes.isEmpty();
    }

    /** Where the runs begin, in order. */
    List<Long> offsets() {
        return runs.stream().map(Run::offset).toList();
    }

    /** Where the damage behind so many runs begins; the largest long if they reach the end of the file. */
    long endAfter(int count) {
        return count < holes.size() ? holes.get(count).from() : Long.MAX_VALUE;
    }

    /** Writes the first runs as segments without indexes. The newest comes first, so that after a crash the others are found again. */
    List<Segment> write(int count, LogContext context, Path directory, long nowMs) throws IOException {
        List<Segment> written = new ArrayList<>();
        for (int index = count - 1; index >= 0; index--) {
            Run run = runs.get(index);
            Path file = SegmentFiles.path(directory, run.offset(), SegmentFiles.LOG);
            Path temporary = file.resolveSibling(file.getFileName() + AtomicFile.TEMPORARY);
            KeptRecords.copy(context.disk(), whole.cutTo(run.end()), run.start(), temporary);
            context.disk().rename(temporary, file);
            context.disk().syncDirectory(directory);
            Map<String, Long> bytes = Map.of(SegmentFiles.LOG, (long) run.end() - run.start());
            written.add(0, new Segment(context.handles(), directory, run.offset(), "", bytes, nowMs));
        }
        return written;
    }
}
