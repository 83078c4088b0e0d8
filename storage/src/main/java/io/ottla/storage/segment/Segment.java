package io.ottla.storage.segment;

import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.disk.DirectoryEntry;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.FileHandle;
import io.ottla.storage.disk.FileHandles;
import io.ottla.storage.disk.Io;
import io.ottla.storage.disk.OpenFile;
import io.ottla.storage.disk.PageCacheEstimate;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.segment.Hole.DamagedBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One file of the log with its indexes. The last segment of a log is its active one and is appended to; the others are sealed. Owned by the log's
 * single writer; readers see it through a {@link SegmentView}.
 */
public final class Segment {
    /** The size that stands for a missing file. */
    static final long ABSENT = -1;

    private final long baseOffset;
    private final FileHandle log;
    private final SparseIndex offsets;
    private final SparseIndex times;
    private final TransactionIndex aborted;
    private final PageCacheEstimate pageCache;
    private PositionHints hints = new PositionHints();
    private volatile long createdMs;
    private volatile long writtenMs;

    /** When the first record was written. For a segment found on disk it is -1 until {@link #begunMs} has estimated it. */
    private volatile long begunMs = -1;

    private int size;
    private List<DamagedBytes> holes = List.of();
    private int bytesSinceIndexEntry;
    private @Nullable TimestampAndOffset max;
    private long firstTimestampMs = -1;
    private long lastIndexedTimestampMs = -1;

    /** {@code suffix} follows the extension in each file name. {@code fileBytes} maps the extensions of the existing files to sizes. */
    public Segment(
            FileHandles handles,
            Path directory,
            long baseOffset,
            String suffix,
            Map<String, Long> fileBytes,
            long createdMs) {
        this.baseOffset = baseOffset;
        this.createdMs = createdMs;
        this.writtenMs = createdMs;
        this.pageCache = new PageCacheEstimate(handles.pageCache());
        this.log = new FileHandle(handles, SegmentFiles.path(directory, baseOffset, SegmentFiles.LOG + suffix));
        this.offsets = SparseIndex.ofOffsets(
                handles,
                SegmentFiles.path(directory, baseOffset, SegmentFiles.OFFSET_INDEX + suffix),
                fileBytes.getOrDefault(SegmentFiles.OFFSET_INDEX, ABSENT));
        this.times = SparseIndex.ofTimes(
                handles,
                SegmentFiles.path(directory, baseOffset, SegmentFiles.TIME_INDEX + suffix),
                fileBytes.getOrDefault(SegmentFiles.TIME_INDEX, ABSENT));
        this.aborted = new TransactionIndex(
                handles,
                SegmentFiles.path(directory, baseOffset, SegmentFiles.TRANSACTION_INDEX + suffix),
                fileBytes.getOrDefault(SegmentFiles.TRANSACTION_INDEX, ABSENT));
        this.size = Math.toIntExact(fileBytes.getOrDefault(SegmentFiles.LOG, 0L));
    }

    /** Loads the segment with this base offset from the files in the directory. */
    public static Segment found(Disk disk, FileHandles handles, Path directory, long baseOffset, long writtenMs)
            throws IOException {
        Map<String, Long> bytes = new HashMap<>();
        for (DirectoryEntry entry : disk.list(directory)) {
            for (String kind : SegmentFiles.OF_COMPACTION) {
                if (SegmentFiles.offset(entry.name(), kind).orElse(-1) == baseOffset) {
                    bytes.put(kind, entry.bytes());
                }
            }
        }
        return new Segment(handles, directory, baseOffset, "", bytes, writtenMs);
    }

    public static Segment create(FileHandles handles, Path directory, long baseOffset, long nowMs) throws IOException {
        return create(handles, directory, baseOffset, "", nowMs);
    }

    /** Creates an empty segment for a compaction, outside the log, with this suffix on its file names. */
    public static Segment createBeside(
            FileHandles handles, Path directory, long baseOffset, String suffix, long createdMs) throws IOException {
        return create(handles, directory, baseOffset, suffix, createdMs);
    }

    private static Segment create(FileHandles handles, Path directory, long baseOffset, String suffix, long createdMs)
            throws IOException {
        Path file = SegmentFiles.path(directory, baseOffset, SegmentFiles.LOG + suffix);
        handles.disk().open(file, Disk.Mode.CREATE).close();
        Segment segment = new Segment(handles, directory, baseOffset, suffix, Map.of(), createdMs);
        segment.max = TimestampAndOffset.NONE;
        return segment;
    }

    public long baseOffset() {
        return baseOffset;
    }

    /** The time of the first write, or of the last write for a segment that was found on disk. Any thread. */
    public long createdMs() {
        return createdMs;
    }

    /** When it was written last, as far as is known; any thread. */
    public long writtenMs() {
        return writtenMs;
    }

    public int size() {
        return size;
    }

    public FileHandle log() {
        return log;
    }

    public SparseIndex offsets() {
        return offsets;
    }

    public SparseIndex times() {
        return times;
    }

    public TransactionIndex aborted() {
        return aborted;
    }

    public PageCacheEstimate pageCache() {
        return pageCache;
    }

    public SegmentView view() {
        return new SegmentView(this, hints, size, offsets.entries(), times.entries(), aborted.count(), max, holes);
    }

    /** The holes within the file, in order. */
    public List<DamagedBytes> holes() {
        return holes;
    }

    /** Keeps those of the log's holes that lie in this segment's file. */
    public void takeHoles(List<Hole> ofLog) {
        holes = DamagedBytes.in(ofLog).stream()
                .filter(hole -> hole.segment() == baseOffset)
                .toList();
    }

    /** Truncates a shortened file after its last whole batch. The file's records end at this offset. */
    public void cutPartialBatch(long endOffset) throws IOException {
        truncateTo(view().tail().position(), endOffset);
        flushIndexes();
    }

    /** Writes batches at the end with one call. After a failure the file may be longer than {@link #size}; see {@link #cutTo}. */
    public void write(ByteBuffer batches) throws IOException {
        if (batches.remaining() > Integer.MAX_VALUE - size) {
            // Appends roll before this. Compaction can get here, because recompressed records may grow.
            throw new StorageException(log.path() + ": " + batches.remaining()
                    + " more bytes do not fit behind position " + size + "; a segment holds less than 2 GiB");
        }
        OpenFile open = log.acquireToWrite();
        try {
            Io.writeFully(open.channel(), batches.duplicate(), size);
        } finally {
            open.written();
            open.release();
        }
    }

    /**
     * When the first record of a non-empty segment was written. A file has only the time of its last write. So after a restart this is the
     * first batch's timestamp, limited to the range from {@code leastMs} to that write. Any thread.
     */
    public long begunMs(long leastMs) throws IOException {
        if (begunMs < 0) {
            long firstMs = readFirstTimestampMs();
            begunMs = firstMs < 0 ? createdMs : Math.min(createdMs, Math.max(leastMs, firstMs));
        }
        return begunMs;
    }

    /** Adds batches that {@link #write} has written to the segment's size and indexes. */
    public void written(ByteBuffer batches, int indexIntervalBytes, long nowMs) {
        if (size == 0) {
            createdMs = nowMs;
            begunMs = nowMs;
        }
        writtenMs = nowMs;
        int end = batches.limit();
        pageCache.written(size, size + batches.remaining());
        for (int at = batches.position(); at < end; ) {
            int batchBytes = BatchHeader.sizeInBytes(batches, at);
            note(
                    BatchHeader.lastOffset(batches, at),
                    BatchHeader.maxTimestamp(batches, at),
                    batchBytes,
                    indexIntervalBytes);
            at += batchBytes;
        }
    }

    /** Adds the batch at position {@link #size} to the segment's size and indexes. */
    public void note(long lastOffset, long maxTimestamp, int batchBytes, int indexIntervalBytes) {
        if (size == 0) {
            firstTimestampMs = maxTimestamp;
        }
        TimestampAndOffset known = max == null ? TimestampAndOffset.NONE : max;
        max = known.max(maxTimestamp, lastOffset);
        if (bytesSinceIndexEntry > indexIntervalBytes) {
            offsets.append(lastOffset - baseOffset, size);
            appendTimeEntry();
            bytesSinceIndexEntry = 0;
        }
        size += batchBytes;
        bytesSinceIndexEntry += batchBytes;
        hints.add(lastOffset + 1, size);
    }

    /** Whether an append with this size, last offset and largest timestamp needs a new segment. */
    public boolean mustRollBefore(int bytes, long lastOffset, long maxTimestamp, LogConfig config, long nowMs)
            throws IOException {
        return size > 0
                && (bytes > config.segmentBytes() - size
                        || lastOffset - baseOffset > Integer.MAX_VALUE
                        || isIndexFull(config)
                        || isOlderThanSegmentMs(maxTimestamp, config, nowMs));
    }

    /** Whether the segment is old enough to roll: by record timestamps if there are any, and otherwise by the clock. */
    public boolean isOlderThanSegmentMs(long newestTimestamp, LogConfig config, long nowMs) throws IOException {
        long first = firstTimestampMs();
        long age = first >= 0 && newestTimestamp >= 0 ? newestTimestamp - first : nowMs - createdMs;
        return size > 0 && age > config.longestSegmentMs() - jitterMs(config);
    }

    /** Writes full groups of index entries. */
    public void flushFullIndexGroups() throws IOException {
        if (offsets.hasFullGroup()) {
            offsets.flush();
            times.flush();
        }
    }

    /** Writes all pending index entries and one for the largest timestamp. Call when no append is expected soon. */
    public void flushIndexes() throws IOException {
        appendTimeEntry();
        offsets.flush();
        times.flush();
    }

    /** Truncates the log file to this size, and leaves the indexes as they are. */
    public void cutTo(int bytes) throws IOException {
        OpenFile open = log.acquireToWrite();
        try {
            open.channel().truncate(bytes);
        } finally {
            open.release();
        }
        size = bytes;
    }

    /** Truncates the log file and the indexes at this position, where the batch of this offset starts. Older views become invalid. */
    public void truncateTo(int position, long offset) throws IOException {
        cutTo(position);
        // The hints may point into the removed bytes. Older views keep the old hints.
        hints = new PositionHints();
        holes = holes.stream().filter(hole -> hole.to() <= offset).toList();
        offsets.truncateToValuesBelow(position);
        times.truncateToValuesBelow((int) Math.min(Integer.MAX_VALUE, offset - baseOffset));
        aborted.truncateToOffsetsBelow(offset);
        firstTimestampMs = position == 0 ? -1 : firstTimestampMs;
        max = null;
        readTail();
    }

    /** The largest timestamp; where records have none, when the file was written. */
    public long newestMs() throws IOException {
        if (max == null) {
            max = view().maxTimestamp();
        }
        return max.timestampMs() >= 0 ? max.timestampMs() : writtenMs;
    }

    /** Clears the size and the indexes, so that the segment can be reindexed. The log file is not touched. */
    public void resetToEmpty() throws IOException {
        offsets.clear();
        times.clear();
        aborted.truncateTo(0);
        size = 0;
        bytesSinceIndexEntry = 0;
        max = TimestampAndOffset.NONE;
        lastIndexedTimestampMs = -1;
    }

    /** Reads the largest timestamp, and returns the next offset. Empty if the file's tail is damaged, so that recovery is needed. */
    public Optional<Long> readTail() throws IOException {
        SegmentView view = view();
        TimestampAndOffset found = LargestTimestamp.of(view, false);
        lastIndexedTimestampMs =
                Math.min(found.timestampMs(), view.lastIndexedTimestamp().timestampMs());
        long nextOffset = baseOffset;
        OpenFile open = log.acquire();
        try {
            BatchCursor cursor = view.cursorNear(open.channel(), Long.MAX_VALUE);
            int start = cursor.position();
            while (cursor.next()) {
                nextOffset = cursor.lastOffset() + 1;
            }
            bytesSinceIndexEntry = size - start;
            max = found;
            return cursor.isIntact() ? Optional.of(nextOffset) : Optional.empty();
        } finally {
            open.release();
        }
    }

    /** Adds a suffix to the names of all files, the log file last. Readers are not affected. */
    public void moveAside(String suffix) throws IOException {
        offsets.moveAside(suffix);
        times.moveAside(suffix);
        aborted.moveAside(suffix);
        log.moveAside(suffix);
    }

    /** Refuses new readers and deletes the files, whatever their names are now. */
    public void deleteFiles(Disk disk) throws IOException {
        markGone();
        for (Path file : List.of(offsets.path(), times.path(), aborted.path(), log.path())) {
            disk.delete(file);
        }
    }

    /** Refuses new readers. Current readers can finish. */
    public void markGone() {
        log.markGone();
        offsets.markGone();
        times.markGone();
        aborted.markGone();
    }

    /** Closes each file as soon as it is unused. */
    public void evict() {
        log.evict();
        offsets.evict();
        times.evict();
        aborted.evict();
    }

    private void appendTimeEntry() {
        if (max == null || max.timestampMs() < 0) {
            return;
        }
        if (lastIndexedTimestampMs < max.timestampMs()) {
            times.append(max.timestampMs(), (int) (max.offset() - baseOffset));
            lastIndexedTimestampMs = max.timestampMs();
        }
    }

    private boolean isIndexFull(LogConfig config) {
        return (offsets.entries().count() + 1L) * offsets.entryBytes() > config.segmentIndexBytes()
                || (times.entries().count() + 1L) * times.entryBytes() > config.segmentIndexBytes();
    }

    private long firstTimestampMs() throws IOException {
        if (firstTimestampMs < 0 && size >= BatchHeader.BYTES) {
            firstTimestampMs = readFirstTimestampMs();
        }
        return firstTimestampMs;
    }

    private long readFirstTimestampMs() throws IOException {
        OpenFile open = log.acquire();
        try {
            ByteBuffer header = ByteBuffer.allocate(BatchHeader.BYTES);
            Io.readFully(open.channel(), header, 0);
            return BatchHeader.maxTimestamp(header, 0);
        } finally {
            open.release();
        }
    }

    /** A jitter that is constant for one segment and differs between segments, so that logs do not all roll at once. */
    private long jitterMs(LogConfig config) {
        long bound = Math.min(config.segmentJitterMs(), config.longestSegmentMs());
        return bound <= 0 ? 0 : Math.floorMod(log.path().hashCode() * 0x9E3779B97F4A7C15L, bound);
    }
}
