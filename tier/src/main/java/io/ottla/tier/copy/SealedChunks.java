package io.ottla.tier.copy;

import io.ottla.storage.SegmentExport;
import io.ottla.storage.segment.BatchRange;
import io.ottla.tier.format.BackupKey;
import io.ottla.tier.store.Content;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Iterator;
import java.util.List;
import java.util.zip.CRC32C;

/** Encrypts the chunks of one entry. It holds one chunk in memory at a time, and gives the same bytes each time. */
record SealedChunks(SegmentExport export, BackupKey key, String salt) {

    /** The range with the size and the checksum that it has in the store. */
    BatchRange stored(BatchRange range) throws IOException {
        byte[] sealed = seal(range);
        return new BatchRange(
                range.firstOffset(), range.nextOffset(), 0, sealed.length, range.maxTimestampMs(), checksum(sealed));
    }

    /** Encrypts a range. After a truncation the range may have other bytes, which must not be encrypted with the same nonce. */
    private byte[] seal(BatchRange range) throws IOException {
        byte[] clear = export.bytes(range.position(), range.bytes()).readNBytes(range.bytes());
        if (checksum(clear) != range.checksum() || export.isOutdated()) {
            throw new ProgressListener.Voided();
        }
        return key.seal(salt, range.firstOffset(), clear);
    }

    private static int checksum(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    Content piece(List<BatchRange> ranges) {
        return new Content() {
            @Override
            public long length() {
                return ranges.stream()
                        .mapToLong(range -> (long) range.bytes() + BackupKey.TAG_BYTES)
                        .sum();
            }

            @Override
            public InputStream open() {
                return new Sealing(SealedChunks.this, ranges.iterator());
            }
        };
    }

    private static final class Sealing extends InputStream {
        private final SealedChunks chunks;
        private final Iterator<BatchRange> rest;
        private InputStream chunk = InputStream.nullInputStream();

        Sealing(SealedChunks chunks, Iterator<BatchRange> rest) {
            this.chunks = chunks;
            this.rest = rest;
        }

        @Override
        public int read() throws IOException {
            return current().read();
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            return current().read(target, offset, length);
        }

        private InputStream current() throws IOException {
            if (chunk.available() == 0 && rest.hasNext()) {
                chunk = new ByteArrayInputStream(chunks.seal(rest.next()));
            }
            return chunk;
        }
    }
}
