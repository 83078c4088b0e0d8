package io.ottla.storage;

import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.disk.FileHandle;
import io.ottla.storage.disk.Io;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.segment.BatchCursor;
import io.ottla.storage.segment.BatchRange;
import io.ottla.storage.segment.SegmentView;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A segment, or a part of it, on its way to the store. It has its own channel, because an interrupt closes a channel for all its users.
 * Streams may be read on several threads.
 */
public final class SegmentExport implements AutoCloseable {
    private final LogView view;
    private final SegmentView segment;
    private final long from;
    private final long nextOffset;
    private final boolean endsEarly;
    private final FileChannel channel;
    private final @Nullable ProducerReplay replay;

    private SegmentExport(
            LogView view, int index, long from, long below, FileChannel channel, @Nullable ProducerReplay replay) {
        this.view = view;
        this.segment = view.segment(index);
        this.from = from;
        this.nextOffset = Math.min(below, view.nextOffset(index));
        this.endsEarly = below < view.nextOffset(index);
        this.channel = channel;
        this.replay = replay;
    }

    /** Without {@code replay}, the export has no producers. */
    static Optional<SegmentExport> open(LogView view, long from, long below, @Nullable ProducerReplay replay)
            throws IOException {
        int index = view.floorIndex(from);
        FileHandle file = view.segment(index).segment().log();
        Path path = file.path();
        FileChannel channel;
        try {
            channel = file.openAside(path);
        } catch (NoSuchFileException absent) {
            if (file.isGone() || !file.path().equals(path)) {
                return Optional.empty();
            }
            throw absent;
        }
        if (file.isGone() || !file.path().equals(path) || view.isOutdated()) {
            // The path may now name another file.
            channel.close();
            return Optional.empty();
        }
        return Optional.of(new SegmentExport(view, index, from, below, channel, replay));
    }

    /**
     * Checks every batch, and groups the batches into ranges of at most {@code rangeBytes}, or of one larger batch.
     *
     * @throws StorageException if a batch is damaged or missing
     */
    public List<BatchRange> scan(int rangeBytes) throws IOException {
        view.requireWhole(from, nextOffset);
        int end = endsEarly ? segment.positionOf(channel, nextOffset) : segment.size();
        BatchCursor cursor = new BatchCursor(channel, segment.positionOf(channel, from), end, BatchCursor.SCAN_WINDOW);
        List<BatchRange> ranges = new ArrayList<>();
        long next = segment.baseOffset();
        boolean more = cursor.next();
        while (more) {
            long first = cursor.baseOffset();
            int start = cursor.position();
            int bytes = 0;
            long maxTimestampMs = BatchHeader.NONE;
            CRC32C checksum = new CRC32C();
            do {
                if (!cursor.fits(next, nextOffset) || !cursor.crcMatches()) {
                    throw new StorageException(segment.segment().log().path() + ": the batch at position "
                            + cursor.position() + " is damaged");
                }
                cursor.addTo(checksum);
                bytes += cursor.sizeInBytes();
                next = cursor.lastOffset() + 1;
                maxTimestampMs = Math.max(maxTimestampMs, cursor.maxTimestamp());
                more = cursor.next();
            } while (more && cursor.sizeInBytes() <= rangeBytes - bytes);
            ranges.add(new BatchRange(first, next, start, bytes, maxTimestampMs, (int) checksum.getValue()));
        }
        segment.requireIntact(cursor);
        return ranges;
    }

    /** A stream of this byte range of the file. */
    public InputStream bytes(long position, long length) {
        return new InputStream() {
            private long at = position;

            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] target, int offset, int wanted) throws IOException {
                int count = (int) Math.min(wanted, position + length - at);
                Io.readFully(channel, ByteBuffer.wrap(target, offset, count), at);
                at += count;
                return count == 0 && wanted > 0 ? -1 : count;
            }
        };
    }

    /** The producer snapshot at the segment's end. Empty if the log has changed meanwhile. */
    public Optional<ByteBuffer> producers() throws IOException {
        return replay == null ? Optional.of(ByteBuffer.allocate(0)) : replay.snapshotAt(view, nextOffset);
    }

    /** The first offset after what is exported. */
    public long nextOffset() {
        return nextOffset;
    }

    /** Whether the log was truncated since, so that the bytes read must be discarded. */
    public boolean isOutdated() {
        return view.isOutdated();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
