package io.ottla.storage.segment;

import io.ottla.storage.disk.OpenFile;
import io.ottla.storage.disk.StorageException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the largest timestamp of a segment that an earlier process wrote. The time index has no checksum, and retention deletes by its
 * last entry on all replicas. So the batches must confirm that entry (safety rule R12).
 */
final class LargestTimestamp {
    private static final Logger LOG = LoggerFactory.getLogger(LargestTimestamp.class);

    private final SegmentView segment;
    private final FileChannel channel;

    private LargestTimestamp(SegmentView segment, FileChannel channel) {
        this.segment = segment;
        this.channel = channel;
    }

    /**
     * Reads the batch that the index's last entry names and the last batches, or all batches if the entry is wrong.
     *
     * @param sealed whether no batch may be newer than that entry
     */
    static TimestampAndOffset of(SegmentView segment, boolean sealed) throws IOException {
        if (segment.size() == 0) {
            return TimestampAndOffset.NONE;
        }
        TimestampAndOffset indexed = segment.lastIndexedTimestamp();
        OpenFile file = null;
        try {
            file = segment.segment().log().tryAcquire().orElse(null);
            return file == null ? indexed : new LargestTimestamp(segment, file.channel()).find(indexed, sealed);
        } catch (IOException | StorageException unreadable) {
            LOG.warn(
                    "{}: cannot read the batches that confirm its time index: {}",
                    segment.segment().log().path(),
                    unreadable.getMessage());
            return indexed;
        } finally {
            if (file != null) {
                file.release();
            }
        }
    }

    private TimestampAndOffset find(TimestampAndOffset indexed, boolean sealed) throws IOException {
        TimestampAndOffset withTail = maxOf(segment.cursorNear(channel, Long.MAX_VALUE), indexed);
        if ((!sealed || withTail.equals(indexed))
                && (indexed.equals(TimestampAndOffset.NONE) || segment.confirms(channel, indexed))) {
            return withTail;
        }
        BatchCursor all = segment.cursorNear(channel, segment.baseOffset());
        TimestampAndOffset found = TimestampAndOffset.NONE;
        boolean intact = segment.holes().isEmpty();
        while (all.next()) {
            found = found.max(all.maxTimestamp(), all.lastOffset());
            intact &= all.crcMatches();
        }
        if (!intact || !all.isIntact()) {
            // The batch that the index entry names may be damaged, so the entry still counts.
            return found.max(withTail.timestampMs(), withTail.offset());
        }
        LOG.warn(
                "{}: the last entry has the time {}, but the batches have {}; going by the batches",
                segment.segment().times().path(),
                indexed.timestampMs(),
                found.timestampMs());
        return found;
    }

    private static TimestampAndOffset maxOf(BatchCursor cursor, TimestampAndOffset atLeast) throws IOException {
        TimestampAndOffset found = atLeast;
        while (cursor.next()) {
            found = found.max(cursor.maxTimestamp(), cursor.lastOffset());
        }
        return found;
    }
}
