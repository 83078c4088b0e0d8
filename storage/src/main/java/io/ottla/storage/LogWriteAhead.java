package io.ottla.storage;

import io.ottla.storage.disk.DiskErrors;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * One log's use of the {@link WriteAheadLog}. At most one of its segments has a stamp. The stamp goes when that segment is sealed or cut,
 * and then forced. A stamp whose file is missing takes no entry, so the segment is forced and gets a new one. Used by the log's single writer.
 */
final class LogWriteAhead {
    private static final int UNKNOWN = -1;

    private final LogContext context;
    private final Path directory;

    private volatile @Nullable SegmentStamp stamp;
    private boolean hasStamped;

    /** So many bytes of the stamped segment survive a power failure. Unknown until the stamp itself does. */
    private int durableBytes = UNKNOWN;

    /**
     * What one flush does for a stamped segment.
     *
     * @param bytes its size when the flush was prepared
     * @param entry null if the flush forces the segment
     */
    record Part(SegmentStamp stamp, int bytes, WriteAheadLog.@Nullable Entry entry) {}

    LogWriteAhead(LogContext context, Path directory) {
        this.context = context;
        this.directory = directory;
    }

    /** Gives the active segment a stamp if the log has none. Returns whether a stamp's name is not durable yet. */
    boolean stamp(Segment active) throws IOException {
        if (stamp == null && context.writeAhead().takesEntries()) {
            try {
                stamp = SegmentStamp.create(context, directory, active);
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
     * The part of a flush of all records, or null without a stamp that takes entries.
     *
     * @param onlyRecords whether nothing but the end of the active segment needs a flush
     */
    @Nullable
    Part prepare(Segment active, boolean onlyRecords) {
        if (stamp == null || stamp.isLimited() || stamp.baseOffset() != active.baseOffset()) {
            return null;
        }
        int length = active.size() - durableBytes;
        boolean enters = onlyRecords
                && length <= WriteAheadLog.MAX_ENTRY_BYTES
                && context.writeAhead().takesEntries();
        return new Part(stamp, active.size(), enters ? context.writeAhead().add(stamp, durableBytes, length) : null);
    }

    /** Notes a flush that was prepared after the last cut. */
    void flushed(FlushTicket ticket) throws IOException {
        if (stamp == null) {
            return;
        }
        Part part = ticket.part();
        if (stamp.isLimited() || stamp.isMissing() || stamp.baseOffset() < ticket.indexedTo()) {
            remove(stamp);
        } else if (part != null && part.stamp() == stamp) {
            durableBytes = Math.max(durableBytes, part.bytes());
        }
    }

    /** Comes before the log is cut at this position of a segment. It waits for no fsync, unless the stamp cannot be renamed. */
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
            // With an older name of a stamp, a replay would take what the cut removes for damage.
            context.disk().syncDirectory(directory);
        }
    }

    /** Gives the stamp its lasting name. From any thread. */
    void migrate() throws IOException {
        SegmentStamp current = stamp;
        if (current != null) {
            current.migrate();
        }
    }

    /** Comes before segments below this offset are replaced. */
    void replacingBelow(long offset) throws IOException {
        if (stamp != null && stamp.baseOffset() < offset) {
            leave();
        }
    }

    /** Forces the stamped segment on this thread, so that the log needs no entry any more. */
    void leave() throws IOException {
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
