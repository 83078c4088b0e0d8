package io.ottla.storage.segment;

import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.disk.Io;
import io.ottla.storage.disk.OpenFile;
import io.ottla.storage.disk.PageCacheEstimate;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.segment.Hole.DamagedBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A segment as it was at one moment; everything in it is below {@code size} bytes. Immutable; any thread. */
public final class SegmentView {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentView.class);

    private final Segment segment;
    private final PositionHints hints;
    private final int size;
    private final IndexEntries offsets;
    private final IndexEntries times;
    private final int abortedCount;
    private final List<DamagedBytes> holes;
    // Computed on first use for a segment that was sealed at the opening. Racing threads compute the same value.
    private volatile @Nullable TimestampAndOffset max;

    SegmentView(
            Segment segment,
            PositionHints hints,
            int size,
            IndexEntries offsets,
            IndexEntries times,
            int abortedCount,
            @Nullable TimestampAndOffset max,
            List<DamagedBytes> holes) {
        this.holes = holes;
        this.segment = segment;
        this.hints = hints;
        this.size = size;
        this.offsets = offsets;
        this.times = times;
        this.abortedCount = abortedCount;
        this.max = max;
    }

    public Segment segment() {
        return segment;
    }

    public long baseOffset() {
        return segment.baseOffset();
    }

    public int size() {
        return size;
    }

    public List<DamagedBytes> holes() {
        return holes;
    }

    /** Where the first damaged bytes at or after this position begin; the segment's size if there are none. */
    public int intactUpTo(int position) {
        for (int index = 0; index < holes.size(); index++) {
            int start = holes.get(index).start();
            if (start >= position) {
                return start;
            }
        }
        return size;
    }

    /** The position of the first batch after this one that the index names; the segment's size if there is none. */
    public int indexedAfter(int position) throws IOException {
        return segment.offsets()
                .ceilingByValue(offsets, position + 1)
                .map(IndexEntry::value)
                .filter(indexed -> indexed > position && indexed < size)
                .orElse(size);
    }

    /** A view of only the first {@code bytes} of the segment, for readers during a truncation. */
    public SegmentView cutTo(int bytes) {
        return new SegmentView(segment, hints, bytes, offsets, times, abortedCount, max, holes);
    }

    /** The open file, which the caller must release. */
    public OpenFile acquire() {
        return segment.log().tryAcquire().orElseThrow(() -> new SegmentGoneException(baseOffset()));
    }

    /** Estimates whether a lookup of this offset may wait for the disk. Without a position hint it assumes records of equal size. */
    public boolean isCold(long offset, long endOffset) {
        PageCacheEstimate cache = segment.pageCache();
        long about = (long) ((double) size * (offset - baseOffset()) / (endOffset - baseOffset()));
        return !segment.log().isOpen() || !(cache.isRecent(about) || cache.isRecent(hints.find(offset)));
    }

    /**
     * Where the first batch starts whose last offset is at or past this one; the segment's size when there is none.
     *
     * @throws StorageException if a batch with wrong offsets may hold this one
     */
    public int positionOf(FileChannel channel, long offset) throws IOException {
        int hint = hints.find(offset);
        if (hint != PositionHints.NONE && hint <= size) {
            return hint;
        }
        // Start one batch early, so that the previous batch confirms the base offset of the wanted one.
        BatchCursor cursor = cursorNear(channel, offset - 1, LookupBuffer.get());
        long expected = baseOffset();
        boolean fell = false;
        int passed = -1;
        while (cursor.next() && cursor.lastOffset() < offset) {
            fell |= cursor.baseOffset() < expected;
            expected = Math.max(expected, cursor.lastOffset() + 1);
            passed = cursor.position();
        }
        requireIntact(cursor);
        int found = Math.min(cursor.position(), size);
        if (found < size && cursor.baseOffset() <= offset) {
            refuseIf(cursor.baseOffset() < expected, offset);
        } else {
            // No batch has the offset. That is a compaction gap only if the batches around it are intact.
            refuseIf(
                    fell
                            || (passed >= 0 && cursor.intactAt(passed).isEmpty())
                            || (found < size && cursor.isContradicted(expected)),
                    offset);
        }
        return found;
    }

    public void refuseIf(boolean contradicted, long offset) {
        if (contradicted) {
            throw new StorageException(
                    segment.log().path() + ": the offsets of the batches around offset " + offset + " are damaged");
        }
    }

    /** An offset above all batches that start before this position; {@code Long.MAX_VALUE} if the index gives no bound. */
    public long boundAbove(long position) throws IOException {
        Optional<IndexEntry> entry = position >= size || !holes.isEmpty()
                ? Optional.empty()
                : segment.offsets().ceilingByValue(offsets, (int) position).filter(one -> one.value() >= position);
        OpenFile file = entry.isEmpty() ? null : segment.log().tryAcquire().orElse(null);
        if (file == null) {
            return Long.MAX_VALUE;
        }
        try {
            // The batch must confirm the entry: a bound that is too low would show aborted records.
            long indexed = baseOffset() + entry.get().key();
            BatchCursor probe = new BatchCursor(file.channel(), entry.get().value(), size, 0);
            return probe.next() && probe.baseOffset() >= baseOffset() && probe.baseOffset() <= indexed
                    ? indexed + 1
                    : Long.MAX_VALUE;
        } finally {
            file.release();
        }
    }

    /** A cursor that starts at or before the batch that holds this offset. */
    public BatchCursor cursorNear(FileChannel channel, long offset) throws IOException {
        return cursorNear(channel, offset, ByteBuffer.allocate(BatchCursor.LOOKUP_WINDOW));
    }

    /** The cursor skips the segment's holes. */
    private BatchCursor cursorNear(FileChannel channel, long offset, ByteBuffer window) throws IOException {
        Optional<IndexEntry> entry = segment.offsets().floor(offsets, offset - baseOffset());
        for (int index = holes.size() - 1; index >= 0 && entry.isPresent(); index--) {
            DamagedBytes hole = holes.get(index);
            if (entry.get().value() >= hole.start() && entry.get().value() < hole.end()) {
                entry = segment.offsets().floor(offsets, hole.from() - 1 - baseOffset());
            }
        }
        return cursorAt(channel, entry, window).skipping(holes);
    }

    private BatchCursor cursorAt(FileChannel channel, Optional<IndexEntry> entry, ByteBuffer window)
            throws IOException {
        if (entry.isEmpty() || entry.get().value() >= size) {
            return new BatchCursor(channel, 0, size, window);
        }
        int position = entry.get().value();
        long indexed = baseOffset() + entry.get().key();
        BatchCursor probe = new BatchCursor(channel, position, size, window);
        if (position >= 0 && probe.next() && probe.baseOffset() >= baseOffset() && probe.baseOffset() <= indexed) {
            return probe.stepBack();
        }
        LOG.warn(
                "{}: index entry for offset {} points to position {}, which has no such batch; scanning the segment",
                segment.offsets().path(),
                indexed,
                position);
        return new BatchCursor(channel, 0, size, window);
    }

    /** Where the whole batches of a segment end, and whether nothing follows them. */
    public record Tail(long endOffset, int position, boolean intact) {}

    /** Reads the last batches. */
    public Tail tail() throws IOException {
        OpenFile file = acquire();
        try {
            BatchCursor cursor = cursorNear(file.channel(), Long.MAX_VALUE);
            long end = baseOffset();
            while (cursor.next()) {
                end = cursor.lastOffset() + 1;
            }
            return new Tail(end, cursor.position(), cursor.isIntact());
        } finally {
            file.release();
        }
    }

    public void requireIntact(BatchCursor cursor) {
        if (!cursor.isIntact()) {
            throw new StorageException(segment.log().path() + ": no intact batch at position " + cursor.position()
                    + ", expected batches up to position " + size);
        }
    }

    public TimestampAndOffset maxTimestamp() throws IOException {
        TimestampAndOffset known = max;
        if (known == null) {
            known = LargestTimestamp.of(this, true);
            max = known;
        }
        return known;
    }

    TimestampAndOffset lastIndexedTimestamp() throws IOException {
        return segment.times()
                .last(times)
                .map(entry -> new TimestampAndOffset(entry.key(), baseOffset() + entry.value()))
                .orElse(TimestampAndOffset.NONE);
    }

    /** The timestamp of the first batch, negative where it has none. */
    public long firstTimestampMs() throws IOException {
        if (size < BatchHeader.BYTES) {
            return BatchHeader.NONE;
        }
        OpenFile file = acquire();
        try {
            ByteBuffer header = ByteBuffer.allocate(BatchHeader.BYTES);
            Io.readFully(file.channel(), header, 0);
            return BatchHeader.maxTimestamp(header, 0);
        } finally {
            file.release();
        }
    }

    /** The largest timestamp; where records have none, when the file was written. */
    public long newestMs() throws IOException {
        long newest = maxTimestamp().timestampMs();
        return newest >= 0 ? newest : segment.writtenMs();
    }

    /** Size of the larger of the two indexes. */
    public long indexBytes() {
        return Math.max(
                (long) offsets.count() * segment.offsets().entryBytes(),
                (long) times.count() * segment.times().entryBytes());
    }

    /** An offset before which no record of this segment has a timestamp at or past this one. */
    public long startOfTimestampSearch(FileChannel channel, long timestampMs) throws IOException {
        // An entry holds the largest timestamp up to its offset, so the search starts after the last smaller entry.
        Optional<TimestampAndOffset> indexed = segment.times()
                .floor(times, timestampMs - 1)
                .map(entry -> new TimestampAndOffset(entry.key(), baseOffset() + entry.value()));
        return indexed.isPresent() && confirms(channel, indexed.get())
                ? indexed.get().offset() + 1
                : baseOffset();
    }

    /** Whether the batch that an entry of the time index names has that timestamp. */
    boolean confirms(FileChannel channel, TimestampAndOffset indexed) throws IOException {
        BatchCursor cursor = cursorNear(channel, indexed.offset());
        while (cursor.next()) {
            if (cursor.lastOffset() >= indexed.offset()) {
                return cursor.maxTimestamp() == indexed.timestampMs();
            }
        }
        return false;
    }

    public Optional<List<IndexEntry>> storedOffsets() throws IOException {
        return segment.offsets().stored(offsets);
    }

    public Optional<List<IndexEntry>> storedTimes() throws IOException {
        return segment.times().stored(times);
    }

    public Optional<List<AbortedTransaction>> storedAborts() throws IOException {
        return segment.aborted().stored(abortedCount);
    }

    public boolean hasAbortedTransactions() {
        return abortedCount > 0;
    }

    public List<AbortedTransaction> abortedTransactions() throws IOException {
        return segment.aborted().read(abortedCount).orElseThrow(() -> new SegmentGoneException(baseOffset()));
    }
}
