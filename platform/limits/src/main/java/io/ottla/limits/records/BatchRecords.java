package io.ottla.limits.records;

import io.ottla.limits.fairness.LimitRefusals;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decompresses the records of a batch one at a time, and tells the size of each before it takes the memory (safety rule X1). Kafka's
 * iterators allocate what a record claims, and cannot go on behind one that they refuse. The methods throw an {@link
 * InvalidRecordException} for a malformed batch. For one thread.
 */
public final class BatchRecords implements AutoCloseable {
    private static final int VARLONG_BITS = 70;

    private final TopicPartition partition;
    private final DefaultRecordBatch batch;
    private final InputStream plain;
    private final long limitBytes;
    private int recordsLeft;

    /** Of the current record. */
    private long bytes;

    private long bytesLeft;
    private long offset = -1;
    private long timestamp;

    /** Stands before the first record. */
    public BatchRecords(TopicPartition partition, RecordBatch source, BufferSupplier buffers) {
        this.partition = partition;
        this.batch = source instanceof DefaultRecordBatch current ? current : converted(source);
        this.limitBytes = RecordLimit.inBatchOf(batch.sizeInBytes());
        this.recordsLeft = batch.countOrNull();
        this.plain = recordsLeft > 0 ? batch.recordInputStream(buffers) : InputStream.nullInputStream();
    }

    /** Only Apache Kafka before 4.0 serves the older formats. */
    private static DefaultRecordBatch converted(RecordBatch old) {
        TimestampType type =
                old.timestampType() == TimestampType.LOG_APPEND_TIME ? old.timestampType() : TimestampType.CREATE_TIME;
        try (MemoryRecordsBuilder builder = MemoryRecords.builder(
                ByteBuffer.allocate(old.sizeInBytes()),
                RecordBatch.CURRENT_MAGIC_VALUE,
                Compression.NONE,
                type,
                old.baseOffset(),
                old.maxTimestamp())) {
            old.forEach(builder::append);
            return (DefaultRecordBatch) builder.build().firstBatch();
        }
    }

    /** Goes to the next record, without holding what it passes. False after the last. */
    public boolean next() {
        if (recordsLeft <= 0) {
            return false;
        }
        recordsLeft--;
        try {
            plain.skipNBytes(bytesLeft);
            bytesLeft = VARLONG_BITS;
            bytes = number();
            bytesLeft = bytes;
            oneByte();
            long created = batch.baseTimestamp() + number();
            timestamp = batch.timestampType() == TimestampType.LOG_APPEND_TIME ? batch.maxTimestamp() : created;
            offset = batch.baseOffset() + number();
            return true;
        } catch (IOException malformed) {
            throw invalid(malformed);
        }
    }

    /** The current record's offset. */
    public long offset() {
        return offset;
    }

    /** What {@link #read} will allocate for the current record's bytes; 0 for one that is too large. */
    public long bytesToRead() {
        return bytes > limitBytes ? 0 : bytes;
    }

    /** Reads the beginning of the current record's key, in the place of {@link #read}. */
    public byte @Nullable [] key(int maxBytes) {
        try {
            return field(maxBytes);
        } catch (IOException malformed) {
            throw invalid(malformed);
        }
    }

    /**
     * Reads the current record, once.
     *
     * @return an {@link OversizedRecord} if it is beyond the limit
     */
    @SuppressWarnings("NullAway") // Kafka's record takes null keys and values.
    public ConsumerRecord<byte[], byte[]> read(Optional<Short> deliveryCount) {
        if (bytes > limitBytes) {
            return oversized(bytes);
        }
        try {
            byte[] key = field();
            byte[] value = field();
            long count = number();
            if (count < 0 || count > bytesLeft) {
                throw new IOException("it claims " + count + " headers");
            }
            if (count * RecordLimit.HEADER_BYTES > limitBytes) {
                return oversized(bytes + count * RecordLimit.HEADER_BYTES);
            }
            return new ConsumerRecord<>(
                    partition.topic(),
                    partition.partition(),
                    offset,
                    timestamp,
                    batch.timestampType(),
                    key == null ? ConsumerRecord.NULL_SIZE : key.length,
                    value == null ? ConsumerRecord.NULL_SIZE : value.length,
                    key,
                    value,
                    headers(count),
                    Optional.of(batch.partitionLeaderEpoch()).filter(epoch -> epoch >= 0),
                    deliveryCount);
        } catch (IOException malformed) {
            throw invalid(malformed);
        }
    }

    private RecordHeaders headers(long count) throws IOException {
        RecordHeaders headers = new RecordHeaders();
        for (long header = 0; header < count; header++) {
            byte[] name = field();
            if (name == null) {
                throw new IOException("a header has no name");
            }
            headers.add(new String(name, StandardCharsets.UTF_8), field());
        }
        return headers;
    }

    private OversizedRecord oversized(long size) {
        LimitRefusals.RECORD_SIZE.add();
        return new OversizedRecord(partition, offset, timestamp, batch.timestampType(), size);
    }

    private byte @Nullable [] field() throws IOException {
        return field(Integer.MAX_VALUE);
    }

    private byte @Nullable [] field(int maxBytes) throws IOException {
        long length = number();
        if (length < 0) {
            return null;
        }
        if (length > bytesLeft) {
            throw new IOException("a field is longer than its record");
        }
        byte[] field = new byte[(int) Math.min(length, maxBytes)];
        if (plain.readNBytes(field, 0, field.length) < field.length) {
            throw new EOFException("the batch ends within it");
        }
        bytesLeft -= field.length;
        return field;
    }

    /** A varint or varlong, in zigzag encoding. */
    private long number() throws IOException {
        long bits = 0;
        for (int shift = 0; shift < VARLONG_BITS; shift += 7) {
            int next = oneByte();
            bits |= (long) (next & 0x7f) << shift;
            if (next < 0x80) {
                return (bits >>> 1) ^ -(bits & 1);
            }
        }
        throw new IOException("a number has no end");
    }

    private int oneByte() throws IOException {
        int next = bytesLeft-- > 0 ? plain.read() : -1;
        if (next < 0) {
            throw new EOFException("it ends too early");
        }
        return next;
    }

    /** Without the cause: an IOException would count against a disk. */
    private InvalidRecordException invalid(IOException cause) {
        return new InvalidRecordException("a record of the batch at offset " + batch.baseOffset() + " of " + partition
                + " is malformed: " + cause.getMessage());
    }

    @Override
    public void close() {
        Utils.closeQuietly(plain, "a decompressor");
    }
}
