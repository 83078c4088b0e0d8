package io.ottla.storage;

import io.ottla.storage.segment.Segment;
import io.ottla.storage.segment.SegmentView;
import io.ottla.storage.writeahead.Reach;

/**
 * How far the flush of a durable log reaches. It takes in the records that are appended until its fsync begins, so that a producer's
 * batches in flight share that fsync. Made on the log's thread, and extended on the thread that forces.
 */
final class FlushReach implements Reach {
    private final LogState log;
    private final Segment active;
    private final long truncations;
    private final long folderChanges;
    private final boolean expectsMore;
    private volatile long endOffset;
    private volatile int activeBytes;

    FlushReach(LogState log, boolean expectsMore) {
        this.log = log;
        this.active = log.segments.active();
        this.truncations = log.truncations.count();
        this.folderChanges = log.flush.folderChanges();
        this.expectsMore = expectsMore;
        this.endOffset = log.endOffset;
        this.activeBytes = active.size();
    }

    /** Moves on to the log's present end, unless those records need more than an fsync of the same segment. */
    @SuppressWarnings("ReferenceEquality") // a repaired segment is another file with the same offset
    @Override
    public void extend() {
        // The view comes first: a change of the folder is counted before the view that depends on it is published.
        LogView now = log.view();
        SegmentView last = now.segment(now.segmentCount() - 1);
        if (last.segment() == active
                && now.truncations() == truncations
                && log.flush.folderChanges() == folderChanges
                && now.logEndOffset() > endOffset) {
            endOffset = now.logEndOffset();
            activeBytes = last.size();
        }
    }

    /** Whether several batches were in flight at the log's last flush, so that more are likely to follow at once. */
    @Override
    public boolean expectsMore() {
        return expectsMore;
    }

    /** Waits a little for the next batches, if any are expected. */
    void gather() {
        if (expectsMore) {
            log.context.fsyncs().gather();
        }
    }

    long endOffset() {
        return endOffset;
    }

    @Override
    public int activeBytes() {
        return activeBytes;
    }
}
