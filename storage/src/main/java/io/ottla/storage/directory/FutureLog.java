package io.ottla.storage.directory;

import io.ottla.storage.FlushTicket;
import io.ottla.storage.Handover;
import io.ottla.storage.LogSlice;
import io.ottla.storage.LogView;
import io.ottla.storage.ReadResult;
import io.ottla.storage.TieredView;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.append.AppendResult.Appended;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.partition.PartitionLog;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * A copy of a partition's log in another log directory. It replaces the original once it has caught up.
 *
 * <pre>
 *   log directory A          log directory B
 *   orders-0          copy   orders-0.1f3a-future      until the copy has everything, then, by the log's owner:
 *   orders-0                 orders-0 (moved-from: A)  renamed: from now on the log of the partition
 *   orders-0.77-delete       orders-0
 * </pre>
 *
 * <p>Used by one thread at a time; {@link #view} is for any.
 */
public final class FutureLog {
    private final PartitionLog log;

    FutureLog(PartitionLog log) {
        this.log = log;
    }

    /** The folder. */
    public Path folder() {
        return log.directory();
    }

    /** What has been copied. */
    public LogView view() {
        return log.view();
    }

    /** Whether the copy has reached this view's log end offset. */
    public boolean hasAllOf(LogView source) {
        return log.view().logEndOffset() == source.logEndOffset();
    }

    /**
     * Reads the next batches to copy. Returns empty if there are none, or if the view is outdated; a newer view shows which.
     *
     * @throws StorageException if the log that is copied is damaged or cannot be read
     */
    public Optional<ByteBuffer> read(LogView source, int maxBytes) {
        long from = Math.max(log.view().logEndOffset(), source.localStartOffset());
        source.readAhead(from, maxBytes, source.logEndOffset(), false);
        if (!(source.read(from, maxBytes, source.logEndOffset(), true) instanceof ReadResult.Read read)) {
            return Optional.empty();
        }
        LogSlice slice = read.slice();
        try {
            ByteBuffer bytes = ByteBuffer.allocate(slice.length());
            int copied = slice.copyTo(bytes);
            return copied < slice.length() || slice.isOutdated() || copied == 0
                    ? Optional.empty()
                    : Optional.of(bytes.flip());
        } finally {
            slice.release();
        }
    }

    /**
     * Truncates the copy to this offset, after a truncation of its source.
     *
     * @throws StorageException if the copy's disk fails
     */
    public void cutTo(long offset) {
        if (offset < log.view().logEndOffset()) {
            log.truncateTo(offset);
        }
    }

    /**
     * Makes the copy begin no earlier than its source does.
     *
     * @throws StorageException if the copy's disk fails
     */
    public void follow(LogView source) {
        long start = source.localStartOffset();
        LogView copied = log.view();
        boolean blank = copied.logEndOffset() == start && copied.latestEpoch().isEmpty();
        Optional<Handover> handover = source.tiered()
                .filter(tiered -> start > source.logStartOffset() && (blank || copied.logEndOffset() < start))
                .flatMap(TieredView::handoverAtLocalStart);
        if (handover.isPresent()) {
            log.tiering().rebuild(handover.get());
        } else if (copied.logEndOffset() < start) {
            log.truncateFullyAndStartAt(start);
        }
    }

    /**
     * Appends batches from {@link #read}. Returns the bytes appended, which are fewer if the disk is full or the source was truncated.
     *
     * @throws StorageException if the copy's disk fails
     */
    public int append(ByteBuffer batches, long nowMs) {
        AppendResult result = log.appendAsFollower(MemoryRecords.readableRecords(batches), Integer.MAX_VALUE, nowMs);
        return result instanceof Appended appended ? appended.bytes() : 0;
    }

    /** Flushes everything copied so far. */
    public void flush(long nowMs) {
        FlushTicket ticket = log.prepareFlush(nowMs);
        ticket.force();
        log.flushed(ticket);
    }

    /** The copy's underlying log. */
    public PartitionLog log() {
        return log;
    }
}
