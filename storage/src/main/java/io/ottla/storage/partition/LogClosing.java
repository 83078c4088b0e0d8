package io.ottla.storage.partition;

import io.ottla.storage.FlushTicket;
import io.ottla.storage.LogState;
import io.ottla.storage.LogWriter;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.segment.Hole;
import java.io.IOException;

/** Writes a log's state from memory to disk, so that the next opening can trust the files. Used by the log's single writer. */
final class LogClosing {
    private LogClosing() {}

    /** Writes and fsyncs everything. Also throws {@link StorageException} if a flush that was under way fails. */
    static void run(LogState log) throws IOException {
        log.flush.awaitHandedOut();
        log.writeEpochs(log.epochs());
        log.arrivals.write(log.flush);
        log.sealed.noteAtClose(log.segments, log.flush.isWritten());
        if (log.flush.isWritten()) {
            force(log);
        }
        log.flush.writeAhead().leave();
    }

    private static void force(LogState log) throws IOException {
        log.segments.active().flushIndexes();
        // No snapshot at the end of a hole: a repair would trust it, but it may lack the hole's batches.
        if (log.view().holes().stream()
                .noneMatch(hole -> hole instanceof Hole.MissingRange && hole.to() == log.endOffset)) {
            log.replay.writeSnapshot(log.producers, log.endOffset);
        }
        log.flush.namesChanged();
        FlushTicket ticket = log.flush.prepareClosing(log.segments, log.endOffset, log.truncations.count());
        ticket.force();
        log.flush.flushed(ticket);
    }

    /** Gives a copy its original's producer state. The copied batches lack the producers whose batches were already deleted. */
    static void takeOverProducers(LogState original, LogState copy, LogWriter writer, long nowMs) throws IOException {
        copy.producers = original.producers;
        copy.producersChanged(nowMs);
        if (!copy.producers.isEmpty() && copy.segments.active().size() > 0) {
            // Recovery trusts a producer snapshot only at the base offset of a segment.
            writer.roll(nowMs);
        }
        copy.flush.namesChanged();
    }
}
