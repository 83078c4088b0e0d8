package io.ottla.storage;

import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.batch.ClaimedSizes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.CloseableIterator;

/** Finds records by timestamp: segment by its largest, position by the time index, then batch by batch, and record by record in the one batch. */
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
        if (cursor.baseOffset() >= view.logStartOffset()) {
            return cursor.maxTimestamp();
        }
        return walk(cursor, records -> {
            long max = -1;
            while (records.hasNext()) {
                Record record = records.next();
                max = record.offset() >= view.logStartOffset() ? Math.max(max, record.timestamp()) : max;
            }
            return max;
        });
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
            throw view.failed("looking for timestamp " + timestampMs, failure);
        } finally {
            if (file != null) {
                file.release();
            }
        }
    }

    private Optional<OffsetAndTimestamp> inSegment(SegmentView segment, OpenFile file, long timestampMs)
            throws IOException {
        long start = Math.max(view.logStartOffset(), segment.startOfTimestampSearch(timestampMs));
        BatchCursor cursor = segment.cursorNear(file.channel(), start);
        while (cursor.next()) {
            if (cursor.lastOffset() >= start && cursor.maxTimestamp() >= timestampMs) {
                Optional<OffsetAndTimestamp> found = inBatch(cursor, timestampMs);
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        segment.requireIntact(cursor);
        return Optional.empty();
    }

    private Optional<OffsetAndTimestamp> inBatch(BatchCursor cursor, long timestampMs) throws IOException {
        int epoch = cursor.leaderEpoch();
        return walk(cursor, records -> {
            while (records.hasNext()) {
                Record record = records.next();
                if (record.timestamp() >= timestampMs && record.offset() >= view.logStartOffset()) {
                    return Optional.of(new OffsetAndTimestamp(record.offset(), record.timestamp(), epoch));
                }
            }
            return Optional.empty();
        });
    }

    /** Offsets and timestamps only: a compressed batch of 1 MB can hold more than the heap does. */
    private static <T> T walk(BatchCursor cursor, Function<Iterator<Record>, T> reader) throws IOException {
        ByteBuffer bytes = cursor.batchBytes();
        try {
            ClaimedSizes.checkBlocks(bytes);
            MutableRecordBatch batch =
                    MemoryRecords.readableRecords(bytes).batches().iterator().next();
            CloseableIterator<Record> records = batch.skipKeyValueIterator(BufferSupplier.NO_CACHING);
            try {
                return reader.apply(records);
            } finally {
                records.close();
            }
        } catch (RuntimeException malformed) {
            // Without the cause: a decompressor's IOException would count against the disk.
            throw new StorageException(
                    "the batch at offset " + cursor.baseOffset() + " has malformed records: " + malformed);
        }
    }
}
