package io.ottla.storage;

import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.segment.Segment;
import io.ottla.storage.writeahead.SegmentStamp;
import io.ottla.storage.writeahead.WriteAheadLog;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * One log's use of the {@link WriteAheadLog}. At most one segment has a stamp. The stamp is deleted once that segment has been sealed or
 * truncated, and then fsynced. If the stamp's file is missing, the segment is fsynced and gets a new stamp. Used by the log's single writer.
 */
public final class LogWriteAhead {
    private static final int UNKNOWN = -1;

    private final LogContext context;
    private final Path directory;

    private @Nullable SegmentStamp stamp;
    private boolean hasStamped;

    /** How many bytes of the stamped segment survive a power failure. Unknown until the stamp's file is durable. */
    private int durableBytes = UNKNOWN;

    /**
     * What one flush does for a stamped segment.
     *
     * @param entry null if the flush fsyncs the segment itself
     */
    record Part(SegmentStamp stamp, FlushReach reach, WriteAheadLog.@Nullable Entry entry) {}

    LogWriteAhead(LogContext context, Path directory) {
        this.context = context;
        this.directory = directory;
    }

    /** Gives the active segment a stamp if the log has none. Returns whether a stamp's name is not durable yet. */
    boolean stamp(Segment active) throws IOException {
        if (stamp == null && context.writeAhead().takesEntries()) {
            try {
                stamp = SegmentStamp.create(context.disk(), directory, active);
                durableBytes = UNKNOWN;
                hasStamped = true;
            } catch (IOException failure) {
                if (!DiskErrors.isShortage(failure)) {
                    throw failure;
                }
            }
        }
        return stamp != null && durableBytes == UNKNOWN;
    }

    /**
     * Prepares the write-ahead part of a full flush. Returns null unless the active segment has a stamp that accepts entries.
     *
     * @param onlyRecords whether nothing but the end of the active segment needs a flush
     */
    @Nullable
    Part prepare(Segment active, FlushReach reach, boolean onlyRecords) {
        if (stamp == null || stamp.isLimited() || stamp.baseOffset() != active.baseOffset()) {
            return null;
        }
        int length = active.size() - durableBytes;
        WriteAheadLog shared = context.writeAhead();
        boolean enters = onlyRecords && length <= WriteAheadLog.MAX_ENTRY_BYTES && shared.takesEntries();
        return new Part(stamp, reach, enters ? shared.add(stamp, durableBytes, reach) : null);
    }

    /** Records a completed flush that was prepared after the last truncation, and deletes a stamp that is no longer needed. */
    void flushed(FlushTicket ticket) throws IOException {
        if (stamp == null) {
            return;
        }
        Part part = ticket.part();
        if (stamp.isLimited() || stamp.isMissing() || stamp.baseOffset() < ticket.indexedTo()) {
            remove(stamp);
        } else if (part != null && part.stamp() == stamp) {
            durableBytes = Math.max(durableBytes, part.reach().activeBytes());
        }
    }

    /** Call before a truncation at this position. Limits the stamp; the segment is fsynced only if the stamp cannot be renamed. */
    void cutting(long baseOffset, int position) throws IOException {
        if (stamp != null && stamp.baseOffset() >= baseOffset) {
            try {
                stamp.limitTo(stamp.baseOffset() == baseOffset ? position : 0);
            } catch (IOException failure) {
                if (!(failure instanceof NoSuchFileException || DiskErrors.isOutOfSpace(failure))) {
                    throw failure;
                }
                leave();
            }
        }
        if (hasStamped) {
            // If a power failure restored an older stamp name, the replay would report the truncation as damage.
            context.disk().syncDirectory(directory);
        }
    }

    /** Call before segments below this offset are replaced. A stamped one among them is fsynced and loses its stamp. */
    public void replacingBelow(long offset) throws IOException {
        if (stamp != null && stamp.baseOffset() < offset) {
            leave();
        }
    }

    /** Fsyncs the stamped segment on this thread and deletes the stamp, so that the log no longer depends on the write-ahead log. */
    public void leave() throws IOException {
        if (stamp != null) {
            stamp.forceSegment();
            remove(stamp);
        }
    }

    private void remove(SegmentStamp needless) throws IOException {
        needless.remove();
        stamp = null;
    }
}
