package io.ottla.storage.batch;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteUtils;

/**
 * Walks the records of stored batches, and holds neither a value nor a whole key (safety rule X1). The records of a replicated batch
 * were never validated here, so the methods throw an {@link InvalidRecordException} for a malformed one. One thread; reused.
 */
public final class StoredRecords implements AutoCloseable {
    /** A record's length, attributes, timestamp and offset take less. */
    private static final int MAX_HEAD_BYTES = 24;

    private final RecordWindow reader = new RecordWindow();
    private final ShortKey key = new ShortKey();
    private final BufferSupplier buffers;
    private final long maxRecordBytes;
    private InputStream plain = InputStream.nullInputStream();
    private ByteBuffer batch = ByteBuffer.allocate(0);
    private int recordsLeft;

    /** Where the current record ends, in the reader's count. */
    private long end;

    private byte attributes;
    private long timestampDelta;
    private int offsetDelta;
    private boolean hasKey;
    private boolean hasValue;

    /** {@code maxRecordBytes} limits each record of a compressed batch. */
    public StoredRecords(BufferSupplier buffers, long maxRecordBytes) {
        this.buffers = buffers;
        this.maxRecordBytes = maxRecordBytes;
    }

    /** Positions the reader before the first record of the batch, which the buffer holds from index 0. */
    public StoredRecords open(ByteBuffer stored) {
        close();
        batch = stored;
        recordsLeft = BatchHeader.recordCount(batch, 0);
        end = 0;
        ByteBuffer payload = batch.slice(BatchHeader.BYTES, batch.limit() - BatchHeader.BYTES);
        reader.startOn(payload);
        if (recordsLeft > 0 && isCompressed()) {
            try {
                ClaimedSizes.checkBlocks(batch);
                CompressionType type = CompressionType.forId(BatchHeader.compressionId(batch, 0));
                plain = Compression.of(type).build().wrapForInput(payload, BatchHeader.MAGIC, buffers);
                reader.startOn(plain, Long.MAX_VALUE);
            } catch (RuntimeException malformed) {
                throw invalid(malformed);
            }
        }
        return this;
    }

    /** Goes to the next record, and reads its key. False after the last. */
    public boolean next() {
        try {
            if (!advance()) {
                return false;
            }
            int keyBytes = length();
            hasKey = keyBytes >= 0;
            key.clear();
            reader.copy(Math.max(0, keyBytes), key);
            hasValue = length() >= 0;
            return true;
        } catch (IOException | RuntimeException malformed) {
            throw invalid(malformed);
        }
    }

    /** Goes to the next record, and stops before its key. */
    boolean advance() throws IOException {
        reader.skip(bytesLeft());
        if (recordsLeft-- <= 0) {
            return false;
        }
        int bytes = reader.readVarint();
        if (bytes > maxRecordBytes && isCompressed()) {
            throw new DecompressedTooLargeException(
                    "a record takes " + bytes + " bytes, and max.decompressed.message.bytes is " + maxRecordBytes);
        }
        end = reader.consumed() + bytes;
        attributes = reader.readByte();
        timestampDelta = reader.readVarlong();
        offsetDelta = reader.readVarint();
        return true;
    }

    /** Writes the record that {@link #advance} came to, for a batch with this base timestamp. */
    void copy(long baseTimestamp, RecordWindow.Sink out) throws IOException {
        long delta = timestamp() - baseTimestamp;
        int rest = bytesLeft();
        ByteBuffer head = ByteBuffer.allocate(MAX_HEAD_BYTES);
        ByteUtils.writeVarint(1 + ByteUtils.sizeOfVarlong(delta) + ByteUtils.sizeOfVarint(offsetDelta) + rest, head);
        ByteUtils.writeVarlong(delta, head.put(attributes));
        ByteUtils.writeVarint(offsetDelta, head);
        out.write(head.array(), 0, head.position());
        reader.copy(rest, out);
    }

    /** The most bytes that {@link #copy} writes. */
    long maxCopiedBytes() throws IOException {
        return (long) MAX_HEAD_BYTES + bytesLeft();
    }

    private int length() throws IOException {
        int length = reader.readVarint();
        if (length > bytesLeft()) {
            throw new MalformedRecordException("a key or value is longer than its record");
        }
        return length;
    }

    private int bytesLeft() throws IOException {
        if (reader.consumed() > end) {
            throw new MalformedRecordException("a record is longer than it says");
        }
        return (int) (end - reader.consumed());
    }

    private boolean isCompressed() {
        return BatchHeader.compressionId(batch, 0) != CompressionType.NONE.id;
    }

    /** Drops the cause, because a decompressor's IOException would be taken for a disk failure. */
    static InvalidRecordException invalid(Exception cause) {
        return new InvalidRecordException(String.valueOf(cause.getMessage()));
    }

    /** The current record's offset. */
    public long offset() {
        return BatchHeader.baseOffset(batch, 0) + offsetDelta;
    }

    long timestamp() {
        return BatchHeader.isLogAppendTime(batch, 0)
                ? BatchHeader.maxTimestamp(batch, 0)
                : BatchHeader.baseTimestamp(batch, 0) + timestampDelta;
    }

    /** Whether the current record has a key. */
    public boolean hasKey() {
        return hasKey;
    }

    /** A bounded stand-in for the current key: equal keys give equal bytes. It is valid until the next record. */
    public ByteBuffer key() {
        return key.bytes();
    }

    /** Whether the current record has a value; false for a tombstone. */
    public boolean hasValue() {
        return hasValue;
    }

    @Override
    public void close() {
        Utils.closeQuietly(plain, "a decompressor");
        plain = InputStream.nullInputStream();
    }
}
