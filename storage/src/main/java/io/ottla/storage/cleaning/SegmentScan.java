package io.ottla.storage.cleaning;

import io.ottla.storage.LogView;
import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.batch.ClaimedSizes;
import io.ottla.storage.compaction.IoThrottle;
import io.ottla.storage.disk.OpenFile;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.segment.BatchCursor;
import io.ottla.storage.segment.SegmentView;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Reads the batches of a sealed segment for a compaction, and checks the offsets and the checksum of each. One thread. */
final class SegmentScan {
    private final LogView view;
    private final IoThrottle pace;

    SegmentScan(LogView view, IoThrottle pace) {
        this.view = view;
        this.pace = pace;
    }

    interface Visitor {
        /** Returns whether to go on. The batch's bytes are valid until it returns. */
        boolean visit(ByteBuffer bytes, RecordBatch batch, boolean isLast) throws IOException;
    }

    /**
     * Visits the batches, starting with the one that holds this offset. Returns whether it reached the segment's end. Throws
     * {@link StorageException} at a damaged batch, because a rewrite would give the damage a valid checksum.
     */
    boolean scan(SegmentView segment, long from, Visitor visitor) throws IOException {
        OpenFile file = segment.acquire();
        try {
            int start = from <= segment.baseOffset() ? 0 : segment.positionOf(file.channel(), from);
            BatchCursor cursor = new BatchCursor(file.channel(), start, segment.size(), BatchCursor.SCAN_WINDOW);
            long end = view.nextOffset(view.floorIndex(segment.baseOffset()));
            long expected = segment.baseOffset();
            while (cursor.next()) {
                int bytes = cursor.sizeInBytes();
                pace.moved(bytes);
                if (!cursor.fits(expected, end)) {
                    throw new StorageException(segment.segment().log().path() + ": batch at position "
                            + cursor.position() + " has offset " + cursor.baseOffset()
                            + ", which its neighbours contradict");
                }
                expected = cursor.lastOffset() + 1;
                if (!cursor.crcMatches()) {
                    throw new StorageException(
                            segment.segment().log().path() + ": wrong checksum of the batch at position "
                                    + cursor.position() + ", offset " + cursor.baseOffset());
                }
                boolean isLast = cursor.position() + bytes == segment.size();
                if (!visit(segment, cursor.batchBytes(), isLast, visitor)) {
                    return false;
                }
            }
            segment.requireIntact(cursor);
            return true;
        } finally {
            file.release();
        }
    }

    /** A follower stores its leader's batches without validating their records, so they may be malformed (safety rule X2). */
    private static boolean visit(SegmentView segment, ByteBuffer bytes, boolean isLast, Visitor visitor)
            throws IOException {
        try {
            if (BatchHeader.isControl(bytes, 0)) {
                ClaimedSizes.checkHeld(bytes);
            }
            return visitor.visit(
                    bytes, MemoryRecords.readableRecords(bytes.duplicate()).firstBatch(), isLast);
        } catch (KafkaException refused) {
            // The cause is left out: a decompressor's IOException would be taken for a disk failure.
            throw new StorageException(segment.segment().log().path() + ": cannot compact offset "
                    + BatchHeader.baseOffset(bytes, 0) + ": " + refused.getMessage());
        }
    }
}
