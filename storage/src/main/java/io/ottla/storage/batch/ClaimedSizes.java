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
 * The checks throw an unchecked exception for a false claim.
 */
public final class ClaimedSizes {
    private ClaimedSizes() {}

    /** Checks the compressed block sizes, which suffices for a reader that skips keys and values. The batch starts at index 0. */
    public static void checkBlocks(ByteBuffer batch) {
        check(batch, 0, false);
    }

    /** Checks the block and record sizes, for a reader of whole records. Decompresses the batch once. */
    public static void checkRecords(ByteBuffer batch) {
        check(batch, BatchHeader.recordCount(batch, 0), false);
    }

    /** Checks the sizes for a reader that holds all records at once. Also throws if they exceed the {@link HeldSize} limit. */
    public static void checkHeld(ByteBuffer batch) {
        int count = BatchHeader.recordCount(batch, 0);
        boolean plain = BatchHeader.compressionId(batch, 0) == CompressionType.NONE.id;
        // A record header takes at least two bytes, which bounds their number.
        if (!plain || !HeldSize.fits(0, count, batch.limit() / 2)) {
            check(batch, count, true);
        }
    }

    private static void check(ByteBuffer batch, int records, boolean held) {
        CompressionType type = CompressionType.forId(BatchHeader.compressionId(batch, 0));
        ByteBuffer payload = batch.slice(BatchHeader.BYTES, batch.limit() - BatchHeader.BYTES);
        try {
            if (type == CompressionType.SNAPPY) {
                SnappyClaims.check(payload);
            }
            if (records != 0 && (held || type != CompressionType.NONE)) {
                skipRecords(type, payload, records, held);
            }
        } catch (IOException malformed) {
            // The cause is left out: an IOException would be taken for a disk failure.
            throw new InvalidRecordException(String.valueOf(malformed.getMessage()));
        }
    }

    private static void skipRecords(CompressionType type, ByteBuffer payload, int count, boolean held)
            throws IOException {
        try (InputStream plain =
                Compression.of(type).build().wrapForInput(payload, BatchHeader.MAGIC, BufferSupplier.NO_CACHING)) {
            RecordWindow reader = new RecordWindow();
            reader.startOn(plain, Long.MAX_VALUE);
            long headers = 0;
            for (int record = 0; record < count; record++) {
                long end = Math.max(0, reader.readVarint()) + reader.consumed();
                headers += held ? skipToHeaders(reader) : 0;
                if (held && !HeldSize.fits(type == CompressionType.NONE ? 0 : end, record + 1L, headers)) {
                    throw new DecompressedTooLargeException(HeldSize.tooLarge());
                }
                reader.skip((int) Math.max(0, end - reader.consumed()));
            }
        }
    }

    /** Returns how many headers the record claims. */
    private static int skipToHeaders(RecordWindow reader) throws IOException {
        reader.readByte();
        reader.readVarlong();
        reader.readVarint();
        reader.skip(Math.max(0, reader.readVarint()));
        reader.skip(Math.max(0, reader.readVarint()));
        return Math.max(0, reader.readVarint());
    }
}
