package io.ottla.storage;

import io.ottla.storage.disk.OpenFile;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.segment.BatchCursor;
import io.ottla.storage.segment.SegmentGoneException;
import io.ottla.storage.segment.SegmentView;
import java.io.IOException;

/** Finds the bytes of a local segment that a read returns. */
final class SliceLookup {
    private final LogView view;

    SliceLookup(LogView view) {
        this.view = view;
    }

    /** Implements {@link LogView#read} for an offset in the local log. */
    ReadResult read(long offset, int maxBytes, long maxOffsetExclusive, boolean minOneBatch) {
        int last = view.segmentCount() - 1;
        try {
            if (offset >= maxOffsetExclusive) {
                SegmentView active = view.segment(last);
                return new ReadResult.Read(LogSlice.empty(active, active.size()));
            }
            for (int index = view.floorIndex(offset); ; index++) {
                SegmentView segment = view.segment(index);
                LogSlice slice = readSegment(segment, index, offset, maxBytes, maxOffsetExclusive, minOneBatch);
                if (view.isOutdated()) {
                    slice.release();
                    return new ReadResult.SegmentGone();
                }
                if (!slice.isEmpty() || index == last || slice.position() < segment.size()) {
                    return new ReadResult.Read(slice);
                }
                // The segment's last records were compacted away, so the read continues in the next segment.
            }
        } catch (SegmentGoneException gone) {
            return new ReadResult.SegmentGone();
        } catch (IOException | StorageException failure) {
            if (view.isOutdated()) {
                return new ReadResult.SegmentGone();
            }
            throw view.failed("reading offset " + offset, failure);
        }
    }

    /** Reads the slice into the page cache. Checks the batches of a local segment on the way, so that no reader gets damaged ones. */
    void readAhead(LogSlice slice, long offset) {
        if (slice.isEmpty() || offset < view.localStartOffset()) {
            slice.readAhead();
            return;
        }
        try {
            if (!slice.checkAhead(view.endOfRecords(view.floorIndex(slice.segmentBaseOffset())))
                    && !view.isOutdated()) {
                throw new StorageException(
                        view.folder() + ": a batch behind offset " + offset + " is damaged or unreadable");
            }
        } catch (IOException failure) {
            throw view.failed("reading ahead from offset " + offset, failure);
        }
    }

    private LogSlice readSegment(
            SegmentView segment, int index, long offset, int maxBytes, long maxOffsetExclusive, boolean minOneBatch)
            throws IOException {
        OpenFile file = segment.acquire();
        boolean handedOver = false;
        try {
            int start = segment.positionOf(file.channel(), offset);
            int end = Math.min(segment.intactUpTo(start), endPosition(segment, index, file, maxOffsetExclusive));
            int length = Math.min(Math.max(0, maxBytes), end - start);
            if (start < end && length < end - start) {
                length = wholeFirstBatch(segment, file, start, end, length, minOneBatch);
            }
            if (length <= 0) {
                return LogSlice.empty(segment, start);
            }
            handedOver = true;
            return new LogSlice(file, start, length, segment, view, null);
        } finally {
            if (!handedOver) {
                file.release();
            }
        }
    }

    private int endPosition(SegmentView segment, int index, OpenFile file, long maxOffsetExclusive) throws IOException {
        return maxOffsetExclusive >= view.nextOffset(index)
                ? segment.size()
                : segment.positionOf(file.channel(), maxOffsetExclusive);
    }

    /** The length of a slice that may end within its first batch: that batch's size with {@code minOneBatch}, and otherwise 0. */
    private static int wholeFirstBatch(
            SegmentView segment, OpenFile file, int start, int end, int length, boolean minOneBatch)
            throws IOException {
        BatchCursor first = new BatchCursor(file.channel(), start, end, 0);
        if (!first.next()) {
            segment.requireIntact(first);
        }
        int needed = first.sizeInBytes();
        if (length >= needed) {
            return length;
        }
        return minOneBatch ? needed : 0;
    }
}
