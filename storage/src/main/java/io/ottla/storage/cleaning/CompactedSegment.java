package io.ottla.storage.cleaning;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.segment.Segment;
import io.ottla.storage.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * An fsynced segment that will replace some segments of the log. Its files end in {@link LogCompaction#suffix}. Written on a cleaner thread
 * and handed to the log's owner.
 */
public final class CompactedSegment {
    private final LogCompaction compaction;
    private final List<Segment> replaced;
    private final Segment written;
    private final AtomicBoolean decided = new AtomicBoolean();

    CompactedSegment(LogCompaction compaction, List<Segment> replaced, Segment written) {
        this.compaction = compaction;
        this.replaced = List.copyOf(replaced);
        this.written = written;
    }

    public LogCompaction compaction() {
        return compaction;
    }

    List<Segment> replaced() {
        return replaced;
    }

    public long baseOffset() {
        return written.baseOffset();
    }

    long writtenMs() {
        return written.writtenMs();
    }

    boolean has(String kind) {
        return !kind.equals(SegmentFiles.TRANSACTION_INDEX) || written.aborted().count() > 0;
    }

    /** The size of its log file. */
    public int bytes() {
        return written.size();
    }

    /** Claims the segment, either to swap it in or to discard it. Only the first caller gets true. */
    public boolean decide() {
        return decided.compareAndSet(false, true);
    }

    /** Deletes the files, unless the log's owner has already claimed them for a swap. */
    void discard(Disk disk, Path directory) throws IOException {
        if (decide()) {
            written.markGone();
            delete(disk, directory, baseOffset(), compaction.suffix());
        }
    }

    /** Deletes the files that a compaction has written for one segment. */
    public static void delete(Disk disk, Path directory, long baseOffset, String suffix) throws IOException {
        for (String kind : SegmentFiles.OF_COMPACTION) {
            disk.delete(SegmentFiles.path(directory, baseOffset, kind + suffix));
        }
    }
}
