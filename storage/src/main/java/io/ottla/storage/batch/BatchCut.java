package io.ottla.storage.batch;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.LongUnaryOperator;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;

/** Copies chosen records out of stored batches. Each batch keeps its header, as after a compaction, and loses its compression. One thread. */
public final class BatchCut {
    private final StoredRecords records = new StoredRecords(BufferSupplier.create(), Long.MAX_VALUE);
    private final ByteBufferOutputStream out;
    private final int maxBytes;

    /** The result takes at most {@code maxBytes}. */
    public BatchCut(int expectedBytes, int maxBytes) {
        this.out = new ByteBufferOutputStream(expectedBytes);
        this.maxBytes = maxBytes;
    }

    /**
     * Adds the chosen records of the batch that the buffer holds from index 0.
     *
     * @param nextChosen gives the first chosen offset from an offset on
     * @return false if the batch is damaged or its records do not fit; the result is then of no use
     */
    public boolean add(ByteBuffer batch, LongUnaryOperator nextChosen) {
        if (!isIntact(batch)) {
            return false;
        }
        int start = out.position();
        long baseTimestamp = BatchHeader.baseTimestamp(batch, 0);
        long lastOffset = BatchHeader.lastOffset(batch, 0);
        int count = 0;
        out.write(batch.slice(0, BatchHeader.BYTES));
        try (StoredRecords record = records.open(batch)) {
            long wanted = nextChosen.applyAsLong(BatchHeader.baseOffset(batch, 0));
            while (wanted <= lastOffset && record.advance()) {
                // A compacted batch may lack the wanted record.
                wanted = record.offset() > wanted ? nextChosen.applyAsLong(record.offset()) : wanted;
                if (record.offset() == wanted) {
                    if ((long) out.position() + record.maxCopiedBytes() > maxBytes) {
                        return false;
                    }
                    record.copy(baseTimestamp, out::write);
                    count++;
                    wanted = nextChosen.applyAsLong(wanted + 1);
                }
            }
        } catch (IOException | InvalidRecordException | IllegalArgumentException malformed) {
            return false;
        }
        BatchHeader.assignRecords(out.buffer(), start, count, baseTimestamp, BatchHeader.maxTimestamp(batch, 0), false);
        BatchHeader.assignPayload(out.buffer(), start, out.position() - start, CompressionType.NONE.id);
        return out.position() <= maxBytes;
    }

    /** The copy gets a new checksum, which must not vouch for damaged bytes. */
    private static boolean isIntact(ByteBuffer batch) {
        return batch.limit() >= BatchHeader.BYTES
                && BatchHeader.sizeInBytes(batch, 0) == batch.limit()
                && BatchHeader.computeCrc(batch, 0, batch.limit()) == BatchHeader.storedCrc(batch, 0);
    }

    /** The batches that were added. */
    public MemoryRecords result() {
        return MemoryRecords.readableRecords(out.buffer().duplicate().flip());
    }
}
