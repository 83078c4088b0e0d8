package io.ottla.storage;

import io.ottla.storage.disk.StorageException;
import java.io.IOException;

/** Has the disk know all that a log knows, so that the next opening can believe it. Used by the log's single writer. */
final class LogClosing {
    private LogClosing() {}

    /** Writes and forces everything. Throws {@link StorageException}, too, where forcing that was under way fails. */
    static void run(LogState log) throws IOException {
        log.flush.awaitHandedOut();
        log.writeEpochs(log.epochs());
        log.sealed.noteAtClose(log.segments, log.flush.isWritten());
        if (log.flush.isWritten()) {
            force(log);
        }
        log.flush.writeAhead().leave();
    }

    private static void force(LogState log) throws IOException {
        log.segments.active().flushIndexes();
        // A repair believes the snapshot behind a hole, and the producers may have been rebuilt without its batches.
        if (log.view().holes().stream()
                .noneMatch(hole -> hole instanceof Hole.MissingRange && hole.to() == log.endOffset)) {
            log.replay.writeSnapshot(log.producers, log.endOffset);
        }
        log.flush.namesChanged();
        FlushTicket ticket = log.flush.prepareClosing(log.segments, log.endOffset, log.truncations.count());
        ticket.force();
        log.flush.flushed(ticket);
    }

    /** Has a copy know the producers of its original, which has no batches of some any more, so that none were copied. */
    static void takeOverProducers(LogState original, LogState copy, LogWriter writer, long nowMs) throws IOException {
        copy.producers = original.producers;
        copy.producersChanged(nowMs);
        if (!copy.producers.isEmpty() && copy.segments.active().size() > 0) {
            // A recovery believes what is known of producers only where a segment starts.
            writer.roll(nowMs);
        }
        copy.flush.namesChanged();
    }
}
