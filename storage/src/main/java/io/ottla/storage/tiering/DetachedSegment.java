package io.ottla.storage.tiering;

import io.ottla.storage.Arrivals;
import io.ottla.storage.CopiedGaps;
import io.ottla.storage.LogSlice;
import io.ottla.storage.LogView;
import io.ottla.storage.ReadResult;
import io.ottla.storage.Truncations;
import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.epoch.LeaderEpochs;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.segment.BatchCursor;
import io.ottla.storage.segment.Segment;
import io.ottla.storage.segment.SegmentView;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Optional;

/** Records that were loaded from tiered storage, in a file with its index in memory. Any thread. */
public final class DetachedSegment {
    private static final int INDEX_INTERVAL_BYTES = 16 * 1024;

    private final Disk disk;
    private final Segment segment;
    private final LogView view;
    private final List<AbortedTransaction> aborted;

    /** Indexes a file that has just been written through this channel. */
    DetachedSegment(Disk disk, Segment segment, FileChannel channel, long nextOffset, List<AbortedTransaction> aborted)
            throws IOException {
        this.disk = disk;
        this.segment = segment;
        this.aborted = List.copyOf(aborted);
        int size = Math.toIntExact(channel.size());
        BatchCursor cursor = new BatchCursor(channel, 0, size, BatchCursor.LOOKUP_WINDOW);
        while (cursor.next()) {
            segment.note(cursor.lastOffset(), BatchHeader.NONE, cursor.sizeInBytes(), INDEX_INTERVAL_BYTES);
        }
        segment.pageCache().written(0, size);
        SegmentView whole = segment.view();
        whole.requireIntact(cursor);
        this.view = new LogView(
                segment.baseOffset(),
                nextOffset,
                nextOffset,
                nextOffset,
                new SegmentView[0],
                whole,
                LeaderEpochs.EMPTY,
                new Truncations(),
                null,
                List.of(),
                CopiedGaps.NONE,
                Arrivals.NONE);
    }

    /**
     * Reads as {@link LogView#read} does.
     *
     * @return empty if the segment has been deleted
     * @throws StorageException if its file cannot be read
     */
    public Optional<LogSlice> read(long offset, int maxBytes, long maxOffsetExclusive, boolean minOneBatch) {
        return view.read(offset, maxBytes, maxOffsetExclusive, minOneBatch) instanceof ReadResult.Read read
                ? Optional.of(read.slice().fromTier(aborted))
                : Optional.empty();
    }

    /** Deletes the file. Slices that were read from it stay readable. */
    public void delete() throws IOException {
        segment.markGone();
        disk.delete(segment.log().path());
    }
}
