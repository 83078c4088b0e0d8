package io.ottla.storage;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.zip.CRC32C;

/**
 * A copy of some bytes of a segment, in a file of the {@link WriteAheadLog}. Each entry can be checked by itself, so a reader finds
 * those behind a torn or damaged one.
 *
 * <pre>
 * magic (4)  crc32c of the rest (4)  stamp (8)  position in the segment (4)  length (4)  bytes
 * </pre>
 */
record WriteAheadEntry(long stamp, int position, ByteBuffer bytes) {
    static final int HEADER_BYTES = 24;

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

    /** The intact entry of one of these stamps that begins at this index, if there is one. A whole header must fit there. */
    static Optional<WriteAheadEntry> at(ByteBuffer file, int at, LongPredicate stamps) {
        if (file.getInt(at) != MAGIC || !stamps.test(file.getLong(at + STAMP_AT))) {
            return Optional.empty();
        }
        int length = file.getInt(at + LENGTH_AT);
        boolean intact = Integer.compareUnsigned(length, file.limit() - at - HEADER_BYTES) <= 0
                && file.getInt(at + CRC_AT) == checksum(file, at, length);
        return intact
                ? Optional.of(new WriteAheadEntry(
                        file.getLong(at + STAMP_AT),
                        file.getInt(at + POSITION_AT),
                        file.slice(at + HEADER_BYTES, length)))
                : Optional.empty();
    }

    private static int checksum(ByteBuffer buffer, int at, int length) {
        CRC32C crc = new CRC32C();
        crc.update(buffer.slice(at + STAMP_AT, HEADER_BYTES - STAMP_AT + length));
        return (int) crc.getValue();
    }

    int sizeInBytes() {
        return HEADER_BYTES + bytes.limit();
    }
}
