package io.ottla.storage.tiering;

import io.ottla.storage.Handover;
import io.ottla.storage.LogRetention;
import io.ottla.storage.LogState;
import io.ottla.storage.LogTruncation;
import io.ottla.storage.LogView;
import io.ottla.storage.LogWriter;
import io.ottla.storage.TieredRange;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.segment.Deletion;
import io.ottla.storage.segment.Hole;
import io.ottla.storage.segment.Segment;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The changes that tiered storage makes to a log. Used by the log's single writer. A failing disk is a {@link StorageException}. */
public final class LogTiering {
    private final LogState log;
    private final LogWriter writer;

    public LogTiering(LogState log, LogWriter writer) {
        this.log = log;
        this.writer = writer;
    }

    /** Publishes the range in tiered storage; null if not tiered. The local start follows the log start, up to the high watermark. */
    public void attach(@Nullable TieredRange range) {
        log.setTier(range);
        log.publish();
    }

    /** Takes the segments below this offset out of the log, as far as the store holds them. Returns the deletion of their files. */
    public List<Deletion> trim(long belowOffset) {
        try {
            return new LogRetention(log, writer).trim(belowOffset);
        } catch (IOException failure) {
            log.failUnlessOutOfSpace("deleting segments that are in tiered storage", failure);
            return List.of();
        }
    }

    /** Trims the log past the holes whose records the store has, so that they are read from there (safety rule R11). */
    public List<Deletion> trimStoredHoles() {
        LogView view = log.view();
        long stored = view.storedEnd();
        long end = view.holes().stream()
                .mapToLong(hole ->
                        hole instanceof Hole.MissingRange ? hole.to() : view.nextOffset(view.floorIndex(hole.from())))
                .filter(to -> to <= stored)
                .max()
                .orElse(0);
        List<Deletion> deletions = trim(end);
        if (end == log.segments.firstOffset()) {
            log.startAtFirstSegment();
        }
        return deletions;
    }

    /** Seals the active segment if it has records and begins at this offset, so that it can be copied or trimmed. */
    public void roll(long baseOffset, long nowMs) {
        Segment active = log.segments.active();
        if (active.baseOffset() == baseOffset && active.size() > 0 && new LogRetention(log, writer).tryRoll(nowMs)) {
            log.publish();
        }
    }

    /** Deletes every local record, and restarts the log at the handover's offset. */
    public void rebuild(Handover handover) {
        rebuild(handover, Long.MAX_VALUE, 0);
    }

    /** Restarts the log at the handover's offset. The store lacks the records from {@code lostFrom} on, so they become a stray log. */
    public void rebuild(Handover handover, long lostFrom, long nowMs) {
        try {
            new LogTruncation(log).rebuild(handover, lostFrom, nowMs);
        } catch (IOException failure) {
            throw log.failed("rebuilding at offset " + handover.offset(), failure);
        }
    }
}
