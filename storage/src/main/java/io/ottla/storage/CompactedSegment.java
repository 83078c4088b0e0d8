package io.ottla.storage;

import io.ottla.storage.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A fsynced segment that will replace some segments of the log. Its files end in {@link LogCompaction#suffix}. Written
 * on a cleaner thread and handed to the log's owner.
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

    LogCompaction compaction() {
        return compaction;
    }

    List<Segment> replaced() {
        return replaced;
    }

    long baseOffset() {
        return written.baseOffset();
    }

    long writtenMs() {
        return written.writtenMs();
    }

    /** Whether there is a file of this kind. */
    boolean has(String kind) {
        return !kind.equals(SegmentFiles.TRANSACTION_INDEX) || written.aborted().count() > 0;
    }

    /** Its size. */
    public int bytes() {
        return written.size();
    }

    /** Whether its fate is the caller's to decide: it is put in place or discarded, by whoever asks first. */
    boolean decide() {
        return decided.compareAndSet(false, true);
    }

    /** Deletes the files, which nobody needs, unless the owner is putting them in place after all. */
    void discard(Disk disk, Path directory) throws IOException {
        if (decide()) {
            written.markGone();
            delete(disk, directory, baseOffset(), compaction.suffix());
        }
    }

    /** Deletes the files that a compaction has written for one segment. */
    static void delete(Disk disk, Path directory, long baseOffset, String suffix) throws IOException {
        for (String kind : SegmentFiles.OF_COMPACTION) {
            disk.delete(SegmentFiles.path(directory, baseOffset, kind + suffix));
        }
    }
}
