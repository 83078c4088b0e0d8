package io.ottla.storage.segment;

import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.batch.ClaimedSizes;
import io.ottla.storage.disk.StorageException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.CloseableIterator;

/** Finds timestamps among the records of whole batches in memory. Malformed records are a {@link StorageException}. */
public final class RecordTimes {
    private RecordTimes() {}

    /** The first record from this offset on whose timestamp is at or past this one. */
    public static Optional<OffsetAndTimestamp> first(ByteBuffer batches, long timestampMs, long fromOffset) {
        for (int at = batches.position(); at < batches.limit(); at += BatchHeader.sizeInBytes(batches, at)) {
            if (BatchHeader.lastOffset(batches, at) >= fromOffset
                    && BatchHeader.maxTimestamp(batches, at) >= timestampMs) {
                int epoch = BatchHeader.leaderEpoch(batches, at);
                Optional<OffsetAndTimestamp> found =
                        walk(batches, at, records -> first(records, timestampMs, fromOffset, epoch));
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<OffsetAndTimestamp> first(
            Iterator<Record> records, long timestampMs, long fromOffset, int epoch) {
        while (records.hasNext()) {
            Record record = records.next();
            if (record.timestamp() >= timestampMs && record.offset() >= fromOffset) {
                return Optional.of(new OffsetAndTimestamp(record.offset(), record.timestamp(), epoch));
            }
        }
        return Optional.empty();
    }

    /** The largest timestamp from this offset on; -1 if there is none. */
    public static long largest(ByteBuffer batches, long fromOffset) {
        long max = -1;
        for (int at = batches.position(); at < batches.limit(); at += BatchHeader.sizeInBytes(batches, at)) {
            if (BatchHeader.lastOffset(batches, at) >= fromOffset && BatchHeader.maxTimestamp(batches, at) > max) {
                max = Math.max(max, walk(batches, at, records -> largest(records, fromOffset)));
            }
        }
        return max;
    }

    private static long largest(Iterator<Record> records, long fromOffset) {
        long max = -1;
        while (records.hasNext()) {
            Record record = records.next();
            max = record.offset() >= fromOffset ? Math.max(max, record.timestamp()) : max;
        }
        return max;
    }

    /** Iterates without keys and values, because a compressed batch of 1 MB can hold more than the heap does. */
    private static <T> T walk(ByteBuffer batches, int at, Function<Iterator<Record>, T> reader) {
        ByteBuffer bytes = batches.slice(at, BatchHeader.sizeInBytes(batches, at));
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
            // The cause is left out: a decompressor's IOException would be taken for a disk failure.
            throw new StorageException("the batch at offset " + BatchHeader.baseOffset(batches, at)
                    + " has malformed records: " + malformed);
        }
    }
}
