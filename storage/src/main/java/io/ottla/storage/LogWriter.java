package io.ottla.storage;

import io.ottla.storage.config.ServiceTopics;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Writes checked batches at the end of a log, all or nothing, and starts new segments. Used by the log's single writer. */
public final class LogWriter {
    private final LogState log;
    private final boolean ofService;

    public LogWriter(LogState log) {
        this.log = log;
        this.ofService = ServiceTopics.isServiceTopic(log.partition.topic());
    }

    /** Writes a chunk and updates the log's state. If the disk is full, undoes the write and returns false. */
    public boolean write(AppendChunk chunk, long nowMs) {
        if (log.context.options().keepsReserve()
                && !log.context
                        .reserve()
                        .admits(
                                chunk.bytes().remaining(),
                                ofService || chunk.marker().isPresent())) {
            log.timesDiskWasFull++;
            return false;
        }
        Optional<AbortedTransaction> aborted = chunk.marker().flatMap(log.producers::abortedBy);
        int abortedBefore = log.segments.active().aborted().count();
        ByteBuffer bytes = chunk.bytes();
        log.forceCut();
        try {
            if (chunk.lastOffset() - log.endOffset > Integer.MAX_VALUE) {
                // The leader's compaction left a gap that is wider than the offsets of one segment can span.
                log.sealed.allowGapBefore(chunk.baseOffset(), log.segments);
                rollTo(chunk.baseOffset(), nowMs);
                abortedBefore = 0;
            } else if (mustRollBefore(chunk, nowMs)) {
                roll(nowMs);
                abortedBefore = 0;
            }
            Segment active = log.segments.active();
            active.flushFullIndexGroups();
            log.writeEpochs(chunk.addEpochsTo(log.epochs()));
            log.arrivals.write(log.flush);
            if (aborted.isPresent()) {
                active.aborted().append(aborted.get());
            }
            active.write(bytes);
        } catch (IOException failure) {
            undo(failure, abortedBefore);
            return false;
        }
        log.producers.setTime(nowMs);
        chunk.applyTo(log.producers);
        log.producerMemory.update(log.producers);
        log.flush.appended(bytes.remaining(), nowMs);
        log.segments.active().written(bytes, log.config.indexIntervalBytes(), nowMs);
        log.endOffset = chunk.lastOffset() + 1;
        return true;
    }

    /** Seals the active segment and starts another at the log's end. On failure the active segment is still the active one. */
    public void roll(long nowMs) throws IOException {
        rollTo(log.endOffset, nowMs);
    }

    private void rollTo(long offset, long nowMs) throws IOException {
        log.segments.active().flushIndexes();
        log.replay.writeSnapshot(log.producers, offset);
        log.segments.add(Segment.create(log.context.handles(), log.directory, offset, nowMs));
        log.endOffset = offset;
        log.flush.namesChanged();
        log.sealed.rolled(log.segments);
    }

    private boolean mustRollBefore(AppendChunk chunk, long nowMs) throws IOException {
        Segment active = log.segments.active();
        // Late timestamps may stand still, and a segment that is written for ever would never expire.
        boolean rollsByClock = active.size() > 0
                && nowMs - active.createdMs() > log.config.longestSegmentMs()
                && log.arrivalsInForce().at(chunk.baseOffset()) >= nowMs;
        return rollsByClock
                || active.mustRollBefore(
                        chunk.bytes().remaining(), chunk.lastOffset(), chunk.maxTimestamp(), log.config, nowMs);
    }

    /** Undoes an append on a full disk. A new leader epoch may stay checkpointed, because the next batch of that epoch starts there. */
    private void undo(IOException failure, int abortedBefore) {
        log.failUnlessOutOfSpace("appending at offset " + log.endOffset, failure);
        Segment active = log.segments.active();
        try {
            active.cutTo(active.size());
            active.aborted().truncateTo(abortedBefore);
        } catch (IOException undoFailure) {
            undoFailure.addSuppressed(failure);
            throw log.failed("undoing an append at offset " + log.endOffset + " on a full disk", undoFailure);
        }
    }
}
