package io.ottla.storage;

import io.ottla.storage.disk.Io;
import io.ottla.storage.disk.OpenFile;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.producer.AbortedTransaction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A range of one segment's file, held open until released: made for {@code sendfile}. It starts at a batch's first byte (of the batch that holds the
 * offset asked for) and may end within a batch. Any thread.
 */
public final class LogSlice {
    private static final int READ_AHEAD_BYTES = 128 * 1024;

    /** Small batches share a read, and little of a large one is copied. */
    private static final int HEADER_WINDOW = 2 * 1024;

    private final @Nullable OpenFile file;
    private final long position;
    private final int length;
    private final SegmentView segment;
    private final @Nullable LogView view;
    private final @Nullable List<AbortedTransaction> abortedInTier;
    private final AtomicBoolean released = new AtomicBoolean();

    LogSlice(
            @Nullable OpenFile file,
            long position,
            int length,
            SegmentView segment,
            @Nullable LogView view,
            @Nullable List<AbortedTransaction> abortedInTier) {
        this.abortedInTier = abortedInTier;
        this.view = view;
        this.file = file;
        this.position = position;
        this.length = length;
        this.segment = segment;
    }

    static LogSlice empty(SegmentView segment, long position) {
        return new LogSlice(null, position, 0, segment, null, null);
    }

    /** Whether there is nothing to read. */
    public boolean isEmpty() {
        return length == 0;
    }

    /** The segment's file; only of a slice that is not empty. */
    public FileChannel channel() {
        if (file == null) {
            throw new IllegalStateException("an empty slice has no file");
        }
        return file.systemChannel();
    }

    /**
     * Whether the log has been cut since this was read: what stands in the range now may be something else (safety rule R4). To be asked
     * after each part of it is read.
     */
    public boolean isOutdated() {
        return view != null && view.isOutdated();
    }

    /** Whether a reader may have to wait for the disk: {@link #readAhead} first, on a thread that may. A guess, of what this process read and wrote. */
    public boolean isCold() {
        return length > 0 && !segment.segment().pageCache().covers(position, position + length);
    }

    /** Whether it has records of a segment that takes no more, so that no wait would make it longer. */
    public boolean isSealed() {
        return length > 0 && (view == null || segment != view.segment(view.segmentCount() - 1));
    }

    /** Whether it has records, and its local log has more behind them. */
    public boolean endsBeforeLog() {
        return length > 0
                && view != null
                && (segment != view.segment(view.segmentCount() - 1) || position + length < segment.size());
    }

    /**
     * Has the range read into the page cache; waits for the disk. The caller must hold the slice meanwhile.
     *
     * @throws StorageException if the disk fails
     */
    public void readAhead() {
        if (file == null) {
            return;
        }
        ByteBuffer piece = ByteBuffer.allocate(READ_AHEAD_BYTES);
        long end = position + length;
        try {
            for (long at = position; at < end; at += READ_AHEAD_BYTES) {
                piece.clear().limit((int) Math.min(READ_AHEAD_BYTES, end - at));
                Io.readFully(file.channel(), piece, at);
            }
        } catch (IOException failure) {
            if (isOutdated()) {
                return;
            }
            throw new StorageException(
                    "segment " + segmentBaseOffset() + ": reading ahead at position " + position + " failed", failure);
        }
        segment.segment().pageCache().read(position, end);
    }

    /** As {@link #readAhead}, of a segment whose records end at this offset. Returns whether the batches are intact. */
    boolean checkAhead(long endOffset) throws IOException {
        FileChannel channel = Objects.requireNonNull(file).channel();
        boolean intact = new SegmentSurvey(segment, channel, endOffset, bytes -> {}).isIntact((int) position, length);
        if (intact) {
            segment.segment().pageCache().read(position, position + length);
        }
        return intact;
    }

    /** It could not be sent. The next reader has it read ahead, which shows whether the disk is to blame. */
    public void failed() {
        segment.segment().pageCache().doubt(position);
    }

    /** Where the range starts in the file, in bytes. */
    public long position() {
        return position;
    }

    /** Bytes in the range. */
    public int length() {
        return length;
    }

    /** First offset of the segment that the range lies in. */
    public long segmentBaseOffset() {
        return segment.baseOffset();
    }

    /** An offset above all that are in the range; the largest long where the index does not tell. */
    long boundAbove() throws IOException {
        return segment.boundAbove(position + length);
    }

    /** Copies as much as fits, from the range's start. Returns the bytes copied: fewer than both sizes only where the log was cut meanwhile. */
    public int copyTo(ByteBuffer target) {
        return copyTo(target, position, length);
    }

    /** The bytes of one of its batches. Waits for the disk. */
    public ByteBuffer copyOf(SlicedBatch batch) {
        ByteBuffer bytes = ByteBuffer.allocate(batch.size());
        copyTo(bytes, position + batch.position(), batch.size());
        return bytes.flip();
    }

    private int copyTo(ByteBuffer target, long from, int bytes) {
        if (file == null) {
            return 0;
        }
        int limit = target.limit();
        target.limit(Math.min(limit, target.position() + bytes));
        try {
            return Io.readUpTo(file.channel(), target, from);
        } catch (IOException failure) {
            failed();
            throw new StorageException(
                    "segment " + segmentBaseOffset() + ": reading " + bytes + " bytes at position " + from + " failed",
                    failure);
        } finally {
            target.limit(limit);
        }
    }

    /**
     * Visits the headers of the whole batches in the range, as long as the visitor returns true. Waits for the disk.
     *
     * @throws StorageException if the disk fails, or the range has bytes that are no batch
     */
    public void visitBatches(Predicate<SlicedBatch> visitor) {
        if (file == null) {
            return;
        }
        int start = (int) position;
        BatchCursor cursor = new BatchCursor(file.channel(), start, segment.size(), HEADER_WINDOW);
        try {
            while (cursor.next() && cursor.position() + (long) cursor.sizeInBytes() <= position + length) {
                SlicedBatch batch = new SlicedBatch(
                        cursor.baseOffset(),
                        cursor.lastOffset(),
                        cursor.recordCount(),
                        cursor.producerId(),
                        cursor.isTransactional(),
                        cursor.isControl(),
                        cursor.position() - start,
                        cursor.sizeInBytes());
                if (!visitor.test(batch)) {
                    return;
                }
            }
            if (cursor.position() < position + length) {
                segment.requireIntact(cursor);
            }
        } catch (IOException failure) {
            throw new StorageException(
                    "segment " + segmentBaseOffset() + ": reading the batch at position " + cursor.position()
                            + " failed",
                    failure);
        }
    }

    /** A part of the range, in bytes from its start. The part takes the file over, so this slice counts as released. */
    public LogSlice narrow(int from, int to) {
        Objects.checkFromToIndex(from, to, length);
        markReleased();
        return new LogSlice(file, position + from, to - from, segment, view, abortedInTier);
    }

    /** The same range, known to come from tiered storage with these aborted transactions. This slice counts as released. */
    LogSlice fromTier(List<AbortedTransaction> aborted) {
        markReleased();
        return new LogSlice(file, position, length, segment, null, aborted);
    }

    /** Null for a slice of a local segment, whose log knows its aborted transactions. */
    @Nullable
    List<AbortedTransaction> abortedInTier() {
        return abortedInTier;
    }

    /** Gives the file back; to be called exactly once, when the last byte has been sent. */
    public void release() {
        markReleased();
        if (file != null) {
            file.release();
        }
    }

    private void markReleased() {
        if (!released.compareAndSet(false, true)) {
            throw new IllegalStateException("slice of segment " + segmentBaseOffset() + " released twice");
        }
    }
}
