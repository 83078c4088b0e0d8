package io.ottla.storage.batch;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;

/**
 * Writes some records of one batch, in the bytes that Kafka's cleaner would write. It reads the batch once to choose and once to copy,
 * so only the result takes memory (safety rule X1).
 */
public final class BatchRewrite {
    private final StoredRecords records;
    private final ByteBuffer batch;
    private final BitSet kept = new BitSet();
    private boolean keepsTombstone;
    private long firstTimestamp;
    private long maxTimestamp = BatchHeader.NONE;

    /** Chooses the records of the batch, which the buffer holds from index 0. */
    public BatchRewrite(StoredRecords records, ByteBuffer batch, Predicate<StoredRecords> keeps) {
        this.records = records;
        this.batch = batch;
        try (StoredRecords record = records.open(batch)) {
            for (int index = 0; record.next(); index++) {
                if (keeps.test(record)) {
                    firstTimestamp = kept.isEmpty() ? record.timestamp() : firstTimestamp;
                    maxTimestamp = Math.max(maxTimestamp, record.timestamp());
                    keepsTombstone |= !record.hasValue();
                    kept.set(index);
                }
            }
        }
    }

    /** Whether no record was chosen. */
    public boolean isEmpty() {
        return kept.isEmpty();
    }

    /** Whether a tombstone was chosen. */
    public boolean keepsTombstone() {
        return keepsTombstone;
    }

    /** Writes the chosen records, under a delete horizon if there is one. */
    public void write(OptionalLong horizonMs, ByteBufferOutputStream out) {
        boolean sameHorizon = horizonMs.isPresent() == BatchHeader.hasDeleteHorizon(batch, 0);
        if (sameHorizon && kept.cardinality() == BatchHeader.recordCount(batch, 0)) {
            out.write(batch.duplicate());
            return;
        }
        int start = out.position();
        long baseTimestamp = horizonMs.orElse(firstTimestamp);
        int compression = BatchHeader.compressionId(batch, 0);
        out.write(batch.slice(0, BatchHeader.BYTES));
        try (OutputStream packed =
                Compression.of(CompressionType.forId(compression)).build().wrapForOutput(out, BatchHeader.MAGIC)) {
            long maxBytes = Math.max(HeldSize.LIMIT_BYTES / 2, 4L * batch.limit());
            copy(baseTimestamp, (piece, from, length) -> {
                packed.write(piece, from, length);
                // A producer may have compressed far better than the codec's defaults do.
                if (out.position() - start > maxBytes) {
                    throw new DecompressedTooLargeException("its records take more than " + maxBytes
                            + " bytes when they are compressed again, which is all that this node's heap allows");
                }
            });
        } catch (IOException failure) {
            throw StoredRecords.invalid(failure);
        }
        BatchHeader.assignRecords(
                out.buffer(), start, kept.cardinality(), baseTimestamp, maxTimestamp, horizonMs.isPresent());
        BatchHeader.assignPayload(out.buffer(), start, out.position() - start, compression);
    }

    private void copy(long baseTimestamp, RecordWindow.Sink out) throws IOException {
        try (StoredRecords record = records.open(batch)) {
            for (int index = 0; record.advance(); index++) {
                if (kept.get(index)) {
                    record.copy(baseTimestamp, out);
                }
            }
        }
    }

    /** Writes the header of a batch that has lost all its records. */
    public static void writeEmpty(RecordBatch emptied, ByteBufferOutputStream out) {
        out.ensureRemaining(BatchHeader.BYTES);
        DefaultRecordBatch.writeEmptyHeader(
                out.buffer(),
                BatchHeader.MAGIC,
                emptied.producerId(),
                emptied.producerEpoch(),
                emptied.baseSequence(),
                emptied.baseOffset(),
                emptied.lastOffset(),
                emptied.partitionLeaderEpoch(),
                emptied.timestampType(),
                emptied.maxTimestamp(),
                emptied.isTransactional(),
                emptied.isControlBatch());
    }
}
