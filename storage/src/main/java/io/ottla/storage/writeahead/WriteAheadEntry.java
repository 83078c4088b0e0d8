package io.ottla.storage.writeahead;

import io.ottla.storage.batch.BatchHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * A copy of some bytes of a segment, in a file of the {@link WriteAheadLog}. Each entry can be checked by itself, so a reader finds those
 * after a torn or damaged one.
 *
 * <pre>
 * magic (4)  crc32c of the rest (4)  stamp (8)  position in the segment (4)  length (4)  bytes
 * </pre>
 */
public record WriteAheadEntry(long stamp, int position, ByteBuffer bytes) {
    public static final int HEADER_BYTES = 24;

    /** "OWA" and the format's version. */
    private static final int MAGIC = 0x4f574101;

    private static final int CRC_AT = 4;
    private static final int STAMP_AT = 8;
    private static final int POSITION_AT = 16;
    private static final int LENGTH_AT = 20;

    /** Writes the header at this index, in front of bytes that are in the buffer already. */
    static void seal(ByteBuffer buffer, int at, long stamp, int position, int length) {
        buffer.putInt(at, MAGIC)
                .putLong(at + STAMP_AT, stamp)
                .putInt(at + POSITION_AT, position)
                .putInt(at + LENGTH_AT, length)
                .putInt(at + CRC_AT, checksum(buffer, at, length));
    }

    /** The intact entries of a file, in the order of their positions in it. */
    public static List<WriteAheadEntry> allIn(ByteBuffer file) {
        List<WriteAheadEntry> entries = new ArrayList<>();
        int at = 0;
        while (at <= file.limit() - HEADER_BYTES) {
            if (isIntactAt(file, at)) {
                ByteBuffer bytes = file.slice(at + HEADER_BYTES, file.getInt(at + LENGTH_AT));
                entries.add(new WriteAheadEntry(file.getLong(at + STAMP_AT), file.getInt(at + POSITION_AT), bytes));
                at += HEADER_BYTES + bytes.limit();
            } else {
                at++;
            }
        }
        return entries;
    }

    private static boolean isIntactAt(ByteBuffer file, int at) {
        int length = file.getInt(at + LENGTH_AT);
        int room = Math.min(WriteAheadLog.MAX_ENTRY_BYTES, file.limit() - at - HEADER_BYTES);
        return file.getInt(at) == MAGIC
                && Integer.compareUnsigned(length, room) <= 0
                && file.getInt(at + CRC_AT) == checksum(file, at, length);
    }

    private static int checksum(ByteBuffer buffer, int at, int length) {
        CRC32C crc = new CRC32C();
        crc.update(buffer.slice(at + STAMP_AT, HEADER_BYTES - STAMP_AT + length));
        return (int) crc.getValue();
    }

    /** The whole batches in its bytes. */
    public List<ByteBuffer> batches() {
        List<ByteBuffer> batches = new ArrayList<>();
        int at = 0;
        while (bytes.limit() - at >= BatchHeader.BYTES) {
            int size = BatchHeader.sizeInBytes(bytes, at);
            if (size < BatchHeader.BYTES || size > bytes.limit() - at) {
                break;
            }
            batches.add(bytes.slice(at, size));
            at += size;
        }
        return batches;
    }
}
