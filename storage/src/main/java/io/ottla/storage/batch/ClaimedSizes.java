package io.ottla.storage.batch;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.utils.internals.BufferSupplier;

/**
 * Checks a stored batch before Kafka's reader gets it, which allocates whatever a compressed batch claims. The records of
 * a replicated batch were never validated here, and the source of a link may send anything under a correct checksum.
 * Both checks throw an unchecked exception for a false claim.
 */
public final class ClaimedSizes {
    private ClaimedSizes() {}

    /** Enough for a reader that skips keys and values. The buffer holds one batch, from index 0. */
    public static void checkBlocks(ByteBuffer batch) {
        check(batch, 0);
    }

    /** For a reader of whole records. Decompresses the batch once. */
    public static void checkRecords(ByteBuffer batch) {
        check(batch, BatchHeader.recordCount(batch, 0));
    }

    private static void check(ByteBuffer batch, int records) {
        CompressionType type = CompressionType.forId(BatchHeader.compressionId(batch, 0));
        ByteBuffer payload = batch.slice(BatchHeader.BYTES, batch.limit() - BatchHeader.BYTES);
        try {
            if (type == CompressionType.SNAPPY) {
                SnappyClaims.check(payload);
            }
            if (type != CompressionType.NONE && records != 0) {
                skipRecords(type, payload, records);
            }
        } catch (IOException malformed) {
            // Without the cause: an IOException would count against the disk.
            throw new InvalidRecordException(String.valueOf(malformed.getMessage()));
        }
    }

    private static void skipRecords(CompressionType type, ByteBuffer payload, int count) throws IOException {
        try (InputStream plain =
                Compression.of(type).build().wrapForInput(payload, BatchHeader.MAGIC, BufferSupplier.NO_CACHING)) {
            RecordReader reader = new RecordReader();
            reader.startOn(plain, Long.MAX_VALUE);
            for (int record = 0; record < count; record++) {
                reader.skip(Math.max(0, reader.readVarint()));
            }
        }
    }
}
