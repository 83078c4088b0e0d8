package io.ottla.storage.batch;

import io.ottla.storage.config.LogConfig;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.apache.kafka.common.utils.internals.CloseableIterator;

/** Rewrites checked batches with the codec that a topic's {@code compression.type} asks for. */
final class Recompressor {
    private Recompressor() {}

    /** Batches with the same records, producers and timestamps in another codec; empty if a record's time is before 1970. */
    static Optional<ByteBuffer> recompress(
            ByteBuffer records, LogConfig config, CompressionType type, BufferSupplier buffers) {
        Compression compression = compression(type, config);
        ByteBufferOutputStream out = new ByteBufferOutputStream(Math.max(512, records.remaining()));
        for (MutableRecordBatch batch :
                MemoryRecords.readableRecords(records.duplicate()).batches()) {
            if (batch.isControlBatch()) {
                batch.writeTo(out);
            } else if (!rewrite(batch, compression, buffers, out)) {
                return Optional.empty();
            }
        }
        return Optional.of(out.buffer().flip());
    }

    /** Kafka's builder takes no negative time. Under an append time nobody reads it, so it is dropped; otherwise this returns false. */
    private static boolean rewrite(
            MutableRecordBatch batch, Compression compression, BufferSupplier buffers, ByteBufferOutputStream out) {
        TimestampType timestampType = batch.timestampType();
        // Under an append time every record would be read with that time. As in Kafka, the bytes keep the producer's
        // times.
        batch.setMaxTimestamp(TimestampType.CREATE_TIME, batch.maxTimestamp());
        try (MemoryRecordsBuilder builder = new MemoryRecordsBuilder(
                        out,
                        BatchHeader.MAGIC,
                        compression,
                        timestampType,
                        batch.baseOffset(),
                        batch.maxTimestamp(),
                        batch.producerId(),
                        batch.producerEpoch(),
                        batch.baseSequence(),
                        batch.isTransactional(),
                        batch.isControlBatch(),
                        batch.partitionLeaderEpoch(),
                        Integer.MAX_VALUE);
                CloseableIterator<Record> records = batch.streamingIterator(buffers)) {
            boolean valid = true;
            while (valid && records.hasNext()) {
                Record record = records.next();
                valid = record.timestamp() >= BatchHeader.NONE || timestampType != TimestampType.CREATE_TIME;
                long timestamp = Math.max(record.timestamp(), BatchHeader.NONE);
                builder.appendWithOffset(record.offset(), timestamp, record.key(), record.value(), record.headers());
            }
            return valid;
        }
    }

    private static Compression compression(CompressionType type, LogConfig config) {
        return switch (type) {
            case GZIP -> Compression.gzip().level(config.gzipLevel()).build();
            case LZ4 -> Compression.lz4().level(config.lz4Level()).build();
            case ZSTD -> Compression.zstd().level(config.zstdLevel()).build();
            case SNAPPY -> Compression.snappy().build();
            case NONE -> Compression.NONE;
        };
    }
}
