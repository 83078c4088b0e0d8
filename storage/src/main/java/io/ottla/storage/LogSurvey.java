package io.ottla.storage;

import io.ottla.storage.SealedSegmentsFile.Content;
import io.ottla.storage.SealedSegmentsFile.Whole;
import io.ottla.storage.disk.OpenFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Reads all of a log that is not open, and finds its holes. It changes nothing. One thread. */
final class LogSurvey {
    private LogSurvey() {}

    /**
     * A segment and its holes. Offsets that are missing behind its last batch are a hole of no bytes.
     *
     * @param endOffset where the next segment begins; the largest long for the last one
     */
    record Part(Segment segment, long endOffset, List<Hole> holes) {
        /** Shows the visitor the intact batches from this position on, and the holes between them. */
        void walk(int position, SegmentCheck.Visitor batches, HoleVisitor between) throws IOException {
            int at = position;
            for (Hole hole : holes) {
                Hole.Damage damage = Objects.requireNonNull(hole.damage());
                if (damage.start() >= position) {
                    read(at, damage.start(), batches);
                    between.visit(hole);
                    at = damage.end();
                }
            }
            read(at, segment.size(), batches);
        }

        private void read(int start, int end, SegmentCheck.Visitor batches) throws IOException {
            if (start == end) {
                return;
            }
            OpenFile file = segment.log().acquire();
            try {
                BatchCursor cursor = new BatchCursor(file.channel(), start, end, BatchCursor.SCAN_WINDOW);
                while (cursor.next() && cursor.crcMatches()) {
                    batches.visit(cursor);
                }
            } finally {
                file.release();
            }
        }
    }

    interface HoleVisitor {
        void visit(Hole hole) throws IOException;
    }

    /** The segments with their holes, in order. */
    static List<Part> of(List<Segment> segments, Optional<Content> noted) throws IOException {
        List<Part> parts = new ArrayList<>();
        for (int index = 0; index < segments.size(); index++) {
            long next = index + 1 < segments.size() ? segments.get(index + 1).baseOffset() : Long.MAX_VALUE;
            parts.add(new Part(segments.get(index), next, holes(segments.get(index), next, noted)));
            segments.get(index).evict();
        }
        return parts;
    }

    private static List<Hole> holes(Segment segment, long next, Optional<Content> noted) throws IOException {
        long base = segment.baseOffset();
        long[] end = {base};
        List<Hole> holes = new ArrayList<>();
        if (segment.size() > 0) {
            OpenFile file = segment.log().acquire();
            try {
                SegmentCheck.Visitor last = batch -> end[0] = Math.max(end[0], batch.lastOffset() + 1);
                holes.addAll(new SegmentCheck(segment.view(), file.channel(), next, bytes -> {}, last).findHoles());
            } finally {
                file.release();
            }
        }
        // No batch follows a damaged end of the log, so a recovery cuts it.
        holes.removeIf(hole -> hole.to() == Long.MAX_VALUE);
        boolean mayEndEarly = next == Long.MAX_VALUE
                || holes.stream().anyMatch(hole -> hole.to() == next)
                || noted.map(known -> known.gaps().contains(next)
                                || known.whole().contains(new Whole(base, segment.size(), next)))
                        .orElse(true);
        if (end[0] < next && !mayEndEarly) {
            holes.add(new Hole(end[0], next, new Hole.Damage(base, segment.size(), segment.size())));
        }
        return holes;
    }
}
