package io.ottla.storage.repair;

import io.ottla.storage.SegmentSurvey;
import io.ottla.storage.disk.OpenFile;
import io.ottla.storage.segment.BatchCursor;
import io.ottla.storage.segment.Hole.DamagedBytes;
import io.ottla.storage.segment.Segment;
import java.io.IOException;
import java.util.List;

/**
 * A segment of a {@link LogSalvage}, and its holes. Offsets that are missing after its last batch are a hole of zero bytes.
 *
 * @param endOffset where the next segment begins; {@code Long.MAX_VALUE} for the last one
 */
record SurveyedSegment(Segment segment, long endOffset, List<DamagedBytes> holes) {
    interface HoleVisitor {
        void visit(DamagedBytes hole) throws IOException;
    }

    /** Visits the intact batches from this position on, and the holes between them, in order. */
    void walk(int position, SegmentSurvey.Visitor batches, HoleVisitor between) throws IOException {
        int at = position;
        for (DamagedBytes hole : holes) {
            if (hole.start() >= position) {
                read(at, hole.start(), batches);
                between.visit(hole);
                at = hole.end();
            }
        }
        read(at, segment.size(), batches);
    }

    private void read(int start, int end, SegmentSurvey.Visitor batches) throws IOException {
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
