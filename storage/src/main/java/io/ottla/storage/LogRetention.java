package io.ottla.storage;

import io.ottla.storage.segment.Deletion;
import io.ottla.storage.segment.Segment;
import io.ottla.storage.segment.SegmentDeletion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes segments beyond retention out of a log. Used by the log's single writer. */
public final class LogRetention {
    private static final Logger LOG = LoggerFactory.getLogger(LogRetention.class);

    private final LogState log;
    private final LogWriter writer;

    public LogRetention(LogState log, LogWriter writer) {
        this.log = log;
        this.writer = writer;
    }

    /** Removes the expired segments from the log. Returns the deletion of their files, or an empty list. */
    public List<Deletion> deleteExpired(long nowMs, long keptFrom) throws IOException {
        int count = expired(nowMs, keptFrom);
        if (count == log.segments.size() && !tryRoll(nowMs)) {
            // Deleting the sealed segments makes room to roll the active one next time.
            count--;
        }
        if (count > 0) {
            LOG.info(
                    "{}: deleting the segments below offset {}; log start offset={} retention.ms={} retention.bytes={}",
                    log.directory,
                    log.segments.get(count).baseOffset(),
                    log.startOffset,
                    log.config.retentionMs(),
                    log.config.retentionBytes());
        }
        return removeFirst(count, log.config.fileDeleteDelayMs());
    }

    /** How many segments have expired, if none from this offset on does by its age. */
    public int expired(long nowMs, long keptFrom) throws IOException {
        return Retention.expired(candidates(), log.config, log.startOffset, log.highWatermark, keptFrom, nowMs);
    }

    /** Removes the sealed segments that lie wholly below the offset and in tiered storage (safety rule T5), without a delete delay. */
    public List<Deletion> trim(long belowOffset) throws IOException {
        int count = log.segments.floorIndex(Math.min(belowOffset, log.view().storedEnd()));
        if (count > 0) {
            // Only committed records are in the store.
            log.highWatermark =
                    Math.max(log.highWatermark, log.segments.get(count).baseOffset());
            keepProducers(log.segments.get(count).baseOffset());
        }
        return removeFirst(count, 0);
    }

    /** Writes a missing snapshot: a recovery before the log was tiered may have left none. A full disk skips it, so the trim goes on. */
    private void keepProducers(long offset) {
        try {
            log.replay.requireSnapshot(log.view(), offset);
        } catch (IOException failure) {
            log.failUnlessOutOfSpace("writing the producers at offset " + offset, failure);
        }
    }

    private List<Deletion> removeFirst(int count, long delayMs) throws IOException {
        if (count == 0) {
            return List.of();
        }
        log.sealed.deleting(count, log.segments);
        List<Segment> removed = log.segments.removeFirst(count);
        log.advanceStart(log.segments.firstOffset());
        log.flush.namesChanged();
        log.publish();
        return List.of(SegmentDeletion.of(log.context.disk(), log.directory, removed, delayMs));
    }

    private List<Retention.Candidate> candidates() {
        List<Retention.Candidate> candidates = new ArrayList<>();
        for (int index = 0; index < log.segments.size(); index++) {
            Segment segment = log.segments.get(index);
            long nextOffset = log.segments.nextOffset(index, log.endOffset);
            long arrivedMs = log.arrivalsInForce().lastBelowMs(nextOffset, segment.writtenMs());
            candidates.add(
                    new Retention.Candidate(segment.size(), nextOffset, () -> Math.max(segment.newestMs(), arrivedMs)));
        }
        return candidates;
    }

    /** Returns false if the disk is full. */
    public boolean tryRoll(long nowMs) {
        try {
            writer.roll(nowMs);
            return true;
        } catch (IOException failure) {
            log.failUnlessOutOfSpace("rolling a segment", failure);
            return false;
        }
    }
}
