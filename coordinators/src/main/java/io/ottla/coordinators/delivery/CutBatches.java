package io.ottla.coordinators.delivery;

import io.ottla.coordinators.delivery.state.Selection;
import io.ottla.limits.records.BatchRecords;
import io.ottla.limits.records.OversizedRecord;
import io.ottla.storage.LogSlice;
import io.ottla.storage.SlicedBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;

/** Copies the chosen records out of their batches, so that a lease of one record does not move a whole batch. It waits for the disk. */
final class CutBatches {
    private static final int MAX_BYTES = 128 * 1024;

    /** Smaller batches leave as they are. */
    private static final int WORTH_BYTES = 1_024;

    private final TopicPartition partition;
    private final Selection selection;
    private final ByteBufferOutputStream out = new ByteBufferOutputStream(256);
    private long roomBytes;

    private CutBatches(TopicPartition partition, Selection selection, long roomBytes) {
        this.partition = partition;
        this.selection = selection;
        this.roomBytes = roomBytes;
    }

    /** Empty if that would not halve the bytes, or a batch cannot be read. The member then gets the batches as they are. */
    static Optional<MemoryRecords> of(TopicPartition partition, LogSlice slice, Selection selection) {
        if (slice.length() < WORTH_BYTES) {
            return Optional.empty();
        }
        List<SlicedBatch> batches = new ArrayList<>();
        slice.visitBatches(batches::add);
        if (batches.stream().mapToLong(SlicedBatch::recordCount).sum() < 2 * selection.size()) {
            return Optional.empty();
        }
        CutBatches cut = new CutBatches(partition, selection, Math.min(MAX_BYTES, slice.length() / 2));
        try {
            boolean fits = batches.stream()
                    .filter(batch -> !batch.control() && selection.hasChosen(batch.baseOffset(), batch.lastOffset()))
                    .allMatch(batch -> cut.add(slice.copyOf(batch)));
            return fits && !slice.isOutdated()
                    ? Optional.of(MemoryRecords.readableRecords(cut.out.buffer().flip()))
                    : Optional.empty();
        } catch (KafkaException unreadable) {
            return Optional.empty();
        }
    }

    private boolean add(ByteBuffer bytes) {
        RecordBatch source = MemoryRecords.readableRecords(bytes).firstBatch();
        if (source == null) {
            return false;
        }
        source.ensureValid();
        try (BatchRecords records = new BatchRecords(partition, source, BufferSupplier.NO_CACHING);
                MemoryRecordsBuilder builder = MemoryRecords.builder(
                        ByteBuffer.allocate(256),
                        RecordBatch.CURRENT_MAGIC_VALUE,
                        Compression.NONE,
                        source.timestampType(),
                        source.baseOffset(),
                        source.maxTimestamp(),
                        source.partitionLeaderEpoch())) {
            while (records.next() && selection.hasChosen(records.offset(), source.lastOffset())) {
                if (selection.hasChosen(records.offset(), records.offset()) && !copy(records, builder)) {
                    return false;
                }
            }
            out.write(builder.build().buffer());
            return true;
        }
    }

    private boolean copy(BatchRecords records, MemoryRecordsBuilder builder) {
        roomBytes -= records.bytesToRead();
        ConsumerRecord<byte[], byte[]> record = roomBytes < 0 ? null : records.read(Optional.empty());
        if (record == null || record instanceof OversizedRecord || record.timestamp() < RecordBatch.NO_TIMESTAMP) {
            return false;
        }
        builder.appendWithOffset(
                record.offset(),
                record.timestamp(),
                record.key(),
                record.value(),
                record.headers().toArray());
        return true;
    }
}
