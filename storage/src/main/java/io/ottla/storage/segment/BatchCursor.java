package io.ottla.storage.segment;

import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.disk.Io;
import io.ottla.storage.segment.Hole.DamagedBytes;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/**
 * Iterates over the batches of a segment file through one read buffer, the window. It stops at the end of the range, or at the first bytes
 * that cannot be a batch; {@link #isIntact} distinguishes the two. One thread.
 */
public final class BatchCursor {
    /** Window for finding one offset: about the distance of two index entries. */
    public static final int LOOKUP_WINDOW = 4 * 1024;
    /** Window for reading a file whole. */
    public static final int SCAN_WINDOW = 256 * 1024;

    private final FileChannel channel;
    private final int end;
    private ByteBuffer window;
    private int windowPosition;
    private int position;
    private int next;
    private boolean intact = true;
    private List<DamagedBytes> skipped = List.of();

    public BatchCursor(FileChannel channel, int start, int end, int windowBytes) {
        this(channel, start, end, ByteBuffer.allocate(Math.max(BatchHeader.BYTES, Math.min(windowBytes, end - start))));
    }

    /** A cursor that reads into this buffer, which holds at least a header. */
    BatchCursor(FileChannel channel, int start, int end, ByteBuffer window) {
        this.channel = channel;
        this.end = end;
        this.next = start;
        this.position = start;
        this.windowPosition = start;
        this.window = window.limit(0);
    }

    /** Makes the cursor skip the damaged bytes of these holes, which must be in order. */
    public BatchCursor skipping(List<DamagedBytes> holes) {
        skipped = holes;
        return this;
    }

    /** Moves to the next batch. */
    public boolean next() throws IOException {
        for (int index = 0; index < skipped.size(); index++) {
            DamagedBytes damage = skipped.get(index);
            next = next == damage.start() ? damage.end() : next;
        }
        position = next;
        if (position >= end) {
            return false;
        }
        intact = isBatchHere();
        if (intact) {
            next = position + sizeInBytes();
        }
        return intact;
    }

    /** Makes {@link #next} return the current batch again, from the window that is already read. */
    BatchCursor stepBack() {
        next = position;
        return this;
    }

    /** False if the cursor has stopped at bytes that are not a complete batch. Checksums are not checked. */
    public boolean isIntact() {
        return intact;
    }

    /** Where the current batch starts, or where the walk stopped. */
    public int position() {
        return position;
    }

    public int sizeInBytes() throws IOException {
        return BatchHeader.sizeInBytes(window, header());
    }

    public long baseOffset() throws IOException {
        return BatchHeader.baseOffset(window, header());
    }

    public long lastOffset() throws IOException {
        return BatchHeader.lastOffset(window, header());
    }

    public long maxTimestamp() throws IOException {
        return BatchHeader.maxTimestamp(window, header());
    }

    public int leaderEpoch() throws IOException {
        return BatchHeader.leaderEpoch(window, header());
    }

    public int recordCount() throws IOException {
        return BatchHeader.recordCount(window, header());
    }

    public long producerId() throws IOException {
        return BatchHeader.producerId(window, header());
    }

    public boolean isTransactional() throws IOException {
        return BatchHeader.isTransactional(window, header());
    }

    public boolean isControl() throws IOException {
        return BatchHeader.isControl(window, header());
    }

    /** The current batch's header. The result shares the window, so it is valid only until the next call. */
    public ByteBuffer headerBytes() throws IOException {
        return slice(position, BatchHeader.BYTES);
    }

    /** The whole current batch. The result shares the window, so it is valid only until the next call. */
    public ByteBuffer batchBytes() throws IOException {
        return slice(position, sizeInBytes());
    }

    public boolean crcMatches() throws IOException {
        int size = sizeInBytes();
        long stored = BatchHeader.storedCrc(window, header());
        if (size <= SCAN_WINDOW) {
            return BatchHeader.computeCrc(slice(position, size), 0, size) == stored;
        }
        // A damaged length may claim gigabytes, so a large batch is read piece by piece.
        CRC32C crc = new CRC32C();
        for (int at = position + BatchHeader.CRC_START; at < position + size; ) {
            int length = Math.min(SCAN_WINDOW, position + size - at);
            crc.update(slice(at, length));
            at += length;
        }
        return crc.getValue() == stored;
    }

    /** Adds all bytes of the current batch to a checksum. */
    public void addTo(CRC32C checksum) throws IOException {
        int batchEnd = position + sizeInBytes();
        for (int at = position; at < batchEnd; at += Math.min(SCAN_WINDOW, batchEnd - at)) {
            checksum.update(slice(at, Math.min(SCAN_WINDOW, batchEnd - at)));
        }
    }

    /** Whether the batch's offsets, which no checksum covers, lie in {@code [expected, endOffset)} and agree with the next batch. */
    public boolean fits(long expected, long endOffset) throws IOException {
        return lastOffset() < endOffset
                && (baseOffset() == expected || (baseOffset() > expected && !isContradicted(expected)));
    }

    /**
     * Whether the next batch shows that the current one's base offset is damaged. After a compaction gap the offsets keep rising. After a
     * damaged base offset they fall back towards the {@code expected} one.
     */
    boolean isContradicted(long expected) throws IOException {
        long following = peekNextBaseOffset().orElse(Long.MAX_VALUE);
        return following >= expected && following <= lastOffset() && isNextIntact();
    }

    /** The base offset of the batch after the current one; empty at the end of the range. */
    private OptionalLong peekNextBaseOffset() throws IOException {
        return end - next < BatchHeader.BYTES
                ? OptionalLong.empty()
                : OptionalLong.of(BatchHeader.baseOffset(slice(next, BatchHeader.BYTES), 0));
    }

    /** Whether a batch with the right checksum follows the current one. */
    boolean isNextIntact() throws IOException {
        return intactAt(next).isPresent();
    }

    /** The leader epoch of the next batch, if that batch has the right checksum. */
    public OptionalInt nextLeaderEpoch() throws IOException {
        Optional<BatchCursor> behind = intactAt(next);
        return behind.isPresent() ? OptionalInt.of(behind.get().leaderEpoch()) : OptionalInt.empty();
    }

    /** A cursor on the batch at this position, if that batch has the right checksum. */
    Optional<BatchCursor> intactAt(int start) throws IOException {
        BatchCursor other = new BatchCursor(channel, start, end, LOOKUP_WINDOW);
        return other.next() && other.crcMatches() ? Optional.of(other) : Optional.empty();
    }

    private boolean isBatchHere() throws IOException {
        if (end - position < BatchHeader.BYTES) {
            return false;
        }
        int at = header();
        int size = BatchHeader.sizeInBytes(window, at);
        return BatchHeader.magic(window, at) == BatchHeader.MAGIC
                && size >= BatchHeader.BYTES
                && size <= end - position
                && BatchHeader.hasValidOffsets(window, at);
    }

    /** The current header's index in the window. A header fits every window, so this never replaces {@link #window}. */
    private int header() throws IOException {
        return load(position, BatchHeader.BYTES);
    }

    /** Returns these bytes of the file. Loading may replace {@link #window}, so the field is read after the load. */
    private ByteBuffer slice(int from, int bytes) throws IOException {
        int index = load(from, bytes);
        return window.slice(index, bytes);
    }

    /** Loads this range of the file unless the window has it, and returns the range's index in the window. */
    private int load(int from, int bytes) throws IOException {
        if (from < windowPosition || from + bytes > windowPosition + window.limit()) {
            if (bytes > window.capacity()) {
                window = ByteBuffer.allocate(bytes);
            }
            window.clear().limit(Math.min(window.capacity(), Math.max(bytes, end - from)));
            Io.readUpTo(channel, window, from);
            window.flip();
            windowPosition = from;
            if (window.limit() < bytes) {
                throw new EOFException("the file ends at " + (from + window.limit()) + ", expected it to reach "
                        + (from + bytes) + " of " + end);
            }
        }
        return from - windowPosition;
    }
}
