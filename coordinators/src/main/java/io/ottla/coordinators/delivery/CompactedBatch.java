package io.ottla.coordinators.delivery;

import io.ottla.coordinators.delivery.state.Selection;
import io.ottla.storage.SlicedBatch;
import io.ottla.storage.batch.ClaimedSizes;
import java.nio.ByteBuffer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.CloseableIterator;

/** Offers only the offsets of a batch that have a record. A member that takes one record at a time would need a fetch for each other one. */
final class CompactedBatch {
    private CompactedBatch() {}

    /** Returns whether any record is chosen. */
    static boolean offer(Selection selection, SlicedBatch header, ByteBuffer bytes) {
        long before = selection.size();
        try {
            for (MutableRecordBatch batch :
                    MemoryRecords.readableRecords(bytes.duplicate()).batches()) {
                batch.ensureValid();
                ClaimedSizes.checkBlocks(bytes);
                offerRecords(selection, batch);
            }
        } catch (KafkaException unreadable) {
            // The member gets the batch as it is, and reports what is wrong with it.
            selection.offer(header.baseOffset(), header.lastOffset(), true);
        }
        return selection.size() > before;
    }

    private static void offerRecords(Selection selection, MutableRecordBatch batch) {
        try (CloseableIterator<Record> records = batch.skipKeyValueIterator(BufferSupplier.NO_CACHING)) {
            while (!selection.isFull() && records.hasNext()) {
                long offset = records.next().offset();
                selection.offer(offset, offset, true);
            }
        }
        if (!selection.isFull()) {
            selection.offer(batch.baseOffset(), batch.lastOffset(), false);
        }
    }
}
