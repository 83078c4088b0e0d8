package io.ottla.storage;

import io.ottla.storage.disk.Io;
import io.ottla.storage.disk.OpenFile;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.segment.BatchCursor;
import io.ottla.storage.segment.SegmentView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A byte range of one segment file, for {@code sendfile}. The file stays open until the slice is released. The range starts with the batch
 * that holds the requested offset, and may end within a batch. Any thread.
 */
public final class LogSlice {
    private static final int READ_AHEAD_BYTES = 128 * 1024;

    /** Large enough that small batches share a read, and small enough that little of a large batch is copied. */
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

    /** The segment's file. Throws for an empty slice. */
    public FileChannel channel() {
        if (file == null) {
            throw new IllegalStateException("an empty slice has no file");
        }
        return file.systemChannel();
    }

    /** Whether the log was truncated since the lookup, so that the range may hold other bytes (safety rule R4). Check after each read. */
    public boolean isOutdated() {
        return view != null && view.isOutdated();
    }

    /** Estimates whether the range is outside the page cache. If so, call {@link #readAhead} first, on a thread that may block. */
    public boolean isCold() {
        return length > 0 && !segment.segment().pageCache().covers(position, position + length);
    }

    /** Whether the slice has records of a sealed segment, so that waiting for appends would not make it longer. */
    public boolean isSealed() {
        return length > 0 && (view == null || segment != view.segment(view.segmentCount() - 1));
    }

    /** Whether the slice has records, and the local log has more after them. */
    public boolean endsBeforeLog() {
        return length > 0
                && view != null
                && (segment != view.segment(view.segmentCount() - 1) || position + length < segment.size());
    }

    /**
     * Reads the range into the page cache, and waits for the disk. The caller must hold the slice meanwhile.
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

    /** Reads the range into the page cache, and returns whether its batches are intact. The segment's records end at this offset. */
    boolean checkAhead(long endOffset) throws IOException {
        FileChannel channel = Objects.requireNonNull(file).channel();
        boolean intact = new SegmentSurvey(segment, channel, endOffset, bytes -> {}).isIntact((int) position, length);
        if (intact) {
            segment.segment().pageCache().read(position, position + length);
        }
        return intact;
    }

    /** Reports that sending failed. The range then counts as cold, and the next read-ahead shows whether the disk is at fault. */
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

    /** An offset above all offsets in the range; {@code Long.MAX_VALUE} if the index gives no bound. */
    long boundAbove() throws IOException {
        return segment.boundAbove(position + length);
    }

    /** Copies as much of the range as fits, and returns the number of bytes. It copies less only if the log was truncated meanwhile. */
    public int copyTo(ByteBuffer target) {
        return copyTo(target, position, length);
    }

    /** The bytes of one of its batches. Waits for the disk. */
    public ByteBuffer copyOf(SlicedBatch batch) {
        return copyOf(batch, ByteBuffer.allocate(batch.size()));
    }

    /** Like {@link #copyOf(SlicedBatch)}, but overwrites and returns a buffer that is large enough. */
    public ByteBuffer copyOf(SlicedBatch batch, ByteBuffer into) {
        copyTo(into.clear(), position + batch.position(), batch.size());
        return into.flip();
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

    /** A part of the range, in bytes from its start. The new slice takes over the file reference, so this slice counts as released. */
    public LogSlice narrow(int from, int to) {
        Objects.checkFromToIndex(from, to, length);
        markReleased();
        return new LogSlice(file, position + from, to - from, segment, view, abortedInTier);
    }

    /** Returns the range as a slice from tiered storage with these aborted transactions. This slice counts as released. */
    public LogSlice fromTier(List<AbortedTransaction> aborted) {
        markReleased();
        return new LogSlice(file, position, length, segment, null, aborted);
    }

    /** Null for a slice of a local segment, whose log knows its aborted transactions. */
    @Nullable
    List<AbortedTransaction> abortedInTier() {
        return abortedInTier;
    }

    /** Releases the file. Call exactly once, after the last byte has been sent. */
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
