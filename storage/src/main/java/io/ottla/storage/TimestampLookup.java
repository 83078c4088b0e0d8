package io.ottla.storage;

import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.disk.OpenFile;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.segment.BatchCursor;
import io.ottla.storage.segment.OffsetAndTimestamp;
import io.ottla.storage.segment.RecordTimes;
import io.ottla.storage.segment.SegmentGoneException;
import io.ottla.storage.segment.SegmentView;
import java.io.IOException;
import java.util.Optional;

/** Finds a record by timestamp: the segment by its largest timestamp, a position by the time index, then the batch and the record. */
final class TimestampLookup {
    private final LogView view;

    TimestampLookup(LogView view) {
        this.view = view;
    }

    Optional<OffsetAndTimestamp> first(long timestampMs) {
        for (int index = 0; index < view.segmentCount(); index++) {
            Optional<OffsetAndTimestamp> found = inSegment(view.segment(index), timestampMs);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    Optional<OffsetAndTimestamp> max() {
        long max = -1;
        for (int index = 0; index < view.segmentCount(); index++) {
            max = Math.max(max, maxOf(view.segment(index)));
        }
        if (max < 0) {
            return Optional.empty();
        }
        Optional<OffsetAndTimestamp> found = first(max);
        // The newest record may be deleted or compacted away.
        return found.isPresent() ? found : maxOfWhatIsLeft();
    }

    private Optional<OffsetAndTimestamp> maxOfWhatIsLeft() {
        long max = -1;
        for (int index = 0; index < view.segmentCount(); index++) {
            SegmentView segment = view.segment(index);
            long indexed = maxOf(segment);
            if (indexed > max) {
                // Only a segment that has lost its newest record is scanned.
                max = inSegment(segment, indexed).isPresent() ? indexed : Math.max(max, maxOfWhatIsLeft(segment));
            }
        }
        return max < 0 ? Optional.empty() : first(max);
    }

    private long maxOfWhatIsLeft(SegmentView segment) {
        OpenFile file = null;
        try {
            file = segment.acquire();
            long max = -1;
            BatchCursor cursor = segment.cursorNear(file.channel(), view.logStartOffset());
            while (cursor.next()) {
                max = Math.max(max, maxOfWhatIsLeft(cursor));
            }
            segment.requireIntact(cursor);
            return max;
        } catch (SegmentGoneException deletedMeanwhile) {
            return -1;
        } catch (IOException | StorageException failure) {
            if (view.isOutdated()) {
                return -1;
            }
            throw view.failed("looking for the largest timestamp", failure);
        } finally {
            if (file != null) {
                file.release();
            }
        }
    }

    private long maxOfWhatIsLeft(BatchCursor cursor) throws IOException {
        if (cursor.lastOffset() < view.logStartOffset() || BatchHeader.recordCount(cursor.headerBytes(), 0) == 0) {
            return -1;
        }
        return cursor.baseOffset() >= view.logStartOffset()
                ? cursor.maxTimestamp()
                : RecordTimes.largest(cursor.batchBytes(), view.logStartOffset());
    }

    private long maxOf(SegmentView segment) {
        try {
            return segment.maxTimestamp().timestampMs();
        } catch (IOException failure) {
            if (view.isOutdated()) {
                return -1;
            }
            throw view.failed("looking for the largest timestamp", failure);
        }
    }

    private Optional<OffsetAndTimestamp> inSegment(SegmentView segment, long timestampMs) {
        OpenFile file = null;
        try {
            if (segment.size() == 0 || segment.maxTimestamp().timestampMs() < timestampMs) {
                return Optional.empty();
            }
            file = segment.acquire();
            return inSegment(segment, file, timestampMs);
        } catch (SegmentGoneException deletedMeanwhile) {
            return Optional.empty();
        } catch (IOException | StorageException failure) {
            if (view.isOutdated()) {
                return Optional.empty();
            }
            throw new SuspectBatchException(
                    view.failed("looking for timestamp " + timestampMs, failure),
                    Math.max(segment.baseOffset(), view.localStartOffset()));
        } finally {
            if (file != null) {
                file.release();
            }
        }
    }

    private Optional<OffsetAndTimestamp> inSegment(SegmentView segment, OpenFile file, long timestampMs)
            throws IOException {
        long start = Math.max(view.logStartOffset(), segment.startOfTimestampSearch(file.channel(), timestampMs));
        BatchCursor cursor = segment.cursorNear(file.channel(), start);
        long end = view.endOfRecords(view.floorIndex(segment.baseOffset()));
        for (long expected = segment.baseOffset(); cursor.next(); expected = cursor.lastOffset() + 1) {
            // Check each batch, because clients skip or delete the records before the answer (safety rule R11).
            if (!cursor.fits(expected, end) || !cursor.crcMatches()) {
                throw new StorageException("the batch at position " + cursor.position() + " is damaged");
            }
            if (cursor.maxTimestamp() >= timestampMs) {
                Optional<OffsetAndTimestamp> found =
                        RecordTimes.first(cursor.batchBytes(), timestampMs, view.logStartOffset());
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        segment.requireIntact(cursor);
        return Optional.empty();
    }
}
