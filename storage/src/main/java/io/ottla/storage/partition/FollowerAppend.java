package io.ottla.storage.partition;

import io.ottla.storage.AppendChunk;
import io.ottla.storage.LogState;
import io.ottla.storage.LogWriter;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.append.AppendResult.Appended;
import io.ottla.storage.append.AppendResult.Rejected;
import io.ottla.storage.batch.BatchHeader;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Appends what a leader sent to a follower's log, chunk by chunk. Used by the log's single writer. */
final class FollowerAppend {
    private final LogState log;
    private final LogWriter writer;

    FollowerAppend(LogState log, LogWriter writer) {
        this.log = log;
        this.writer = writer;
    }

    /** Whether the log is empty and its end offset lies inside the first batch, as when the leader's log starts within that batch. */
    boolean startsWithinFirstBatch(ByteBuffer batches) {
        int at = batches.position();
        return log.startOffset == log.endOffset
                && batches.hasRemaining()
                && BatchHeader.baseOffset(batches, at) < log.endOffset
                && BatchHeader.lastOffset(batches, at) >= log.endOffset;
    }

    /** Appends whole batches. If the disk fills up, the chunks that were already written stay. */
    AppendResult append(ByteBuffer batches, long nowMs) {
        Optional<Rejected> rejected = FollowerBatches.check(batches, log.endOffset);
        if (rejected.isPresent()) {
            return rejected.get();
        }
        int start = batches.position();
        if (batches.hasRemaining()) {
            dropEmptyEpochAbove(BatchHeader.leaderEpoch(batches, start));
        }
        long firstOffset = batches.hasRemaining() ? BatchHeader.baseOffset(batches, start) : log.endOffset;
        int records = 0;
        int bytes = 0;
        boolean full = false;
        while (batches.hasRemaining() && !full) {
            AppendChunk chunk = AppendChunk.takeFrom(batches);
            full = !writer.write(chunk, nowMs);
            records += full ? 0 : chunk.records();
            bytes += full ? 0 : chunk.bytes().remaining();
        }
        log.publish();
        return full && bytes == 0
                ? PartitionLog.noSpace(log.directory)
                : new Appended(firstOffset, log.endOffset - 1, BatchHeader.NONE, log.logStart(), false, bytes, records);
    }

    /** Drops a newer epoch in which this replica led but wrote nothing. Otherwise the fetched records would count as that epoch's. */
    private void dropEmptyEpochAbove(int epoch) {
        if (epoch >= 0 && epoch < log.epochs().latest().orElse(-1)) {
            log.dropEmptyEpoch();
        }
    }
}
